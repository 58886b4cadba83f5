package golist

import (
	"context"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

type contextKey struct{}

// Context returns a context in which [Graph] answers from l. It is for the steps of one build.
func (l *Listing) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, contextKey{}, l)
}

// From returns the listing of a context, or nil.
func From(ctx context.Context) *Listing {
	l, _ := ctx.Value(contextKey{}).(*Listing)
	return l
}

// Graph returns what [packages.Load] would for the metadata of some patterns in dir. It returns nil
// unless each pattern is "." or the import path of a package that l has without errors. l may be nil.
func (l *Listing) Graph(dir string, tests bool, patterns []string) (roots []*packages.Package) {
	if l == nil || dir != l.Dir || !l.complete() {
		return nil
	}
	byID, own := map[string]*packages.Package{}, ""
	built := l.Built()
	for _, p := range built {
		if byID[p.ImportPath] = p.metadata(byID); own == "" && p.Dir == dir {
			own = p.ImportPath
		}
	}
	var ids []string
	for _, id := range patterns {
		if id == "." {
			id = own
		}
		if byID[id] == nil || tests && id != own {
			return nil
		}
		if ids = append(ids, id); tests {
			variant := " [" + id + ".test]"
			ids = append(ids, id+variant, id+"_test"+variant, id+".test")
		}
	}
	for _, p := range built {
		if slices.Contains(ids, p.ImportPath) {
			roots = append(roots, byID[p.ImportPath])
		}
	}
	return roots
}

// metadata converts a package whose imports have been converted.
func (p *Package) metadata(byID map[string]*packages.Package) *packages.Package {
	absolute := func(lists ...[]string) (names []string) {
		for _, name := range slices.Concat(lists...) {
			names = append(names, modfiles.Resolve(p.Dir, name))
		}
		return names
	}
	q := &packages.Package{
		ID: p.ImportPath, PkgPath: p.Path(), Name: p.Name, Dir: p.Dir, ForTest: p.ForTest, Module: p.Module,
		GoFiles:      absolute(p.GoFiles, p.CgoFiles),
		OtherFiles:   absolute(p.OtherSources()),
		IgnoredFiles: absolute(p.IgnoredGoFiles, p.IgnoredOtherFiles),
		EmbedFiles:   absolute(p.EmbedFiles), EmbedPatterns: absolute(p.EmbedPatterns),
		Imports: map[string]*packages.Package{},
	}
	written := map[string]string{} // the path in the source, by ID
	for path, id := range p.ImportMap {
		written[id] = path
	}
	for _, id := range p.Imports {
		path, mapped := written[id]
		if !mapped {
			path = id
		}
		if byID[id] != nil { // "C" is no package
			q.Imports[path] = byID[id]
		}
	}
	return q
}
