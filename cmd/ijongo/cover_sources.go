package main

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

// sourcesOf returns what finds the files of a profile that was read from paths.
func sourcesOf(ctx context.Context, p *cover.Profile, paths []string) *source.Finder {
	starts := slices.Clone(paths)
	for _, path := range paths {
		if info, err := folder.ReadInfo(campaignDir(path)); err == nil { // a profile need not be a campaign's
			starts = append(starts, info.PackageDir(campaignDir(path)))
		}
	}
	return source.New(ctx, source.Root(p.Module, starts))
}

// shownPath returns the path by which an editor opens a file from the current directory. A file in the module
// cache keeps its module and version instead, which say more.
func shownPath(sources *source.Finder, file string) string {
	_, versioned, _ := strings.Cut(file, "@")
	if path := sources.Path(file); path != "" && !strings.HasSuffix(path, "@"+versioned) {
		return near(path)
	}
	return source.Public(file)
}

// exportedPaths returns the function that gives LCOV and Cobertura the path of a file, relative to the root of the
// main module.
func exportedPaths(sources *source.Finder) func(name string) string {
	return func(name string) string {
		if !strings.Contains(name, "@") {
			return name
		}
		return cmp.Or(sources.FromRoot(name), name)
	}
}

// localEdges returns the edges of a profile, with paths that an editor opens from the current directory.
func localEdges(p *cover.Profile, sources *source.Finder) *cover.Profile {
	local, files := &cover.Profile{Edges: slices.Clone(p.Edges)}, map[string]string{}
	for i, e := range local.Edges {
		file, _, _ := cover.SplitPos(e.Pos)
		if files[file] == "" {
			files[file] = near(cmp.Or(sources.Path(file), file))
		}
		edge := *e
		edge.Pos = files[file] + e.Pos[len(file):]
		local.Edges[i] = &edge
	}
	return local
}
