package main

import (
	"cmp"
	"context"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/modfiles"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/project/patterns"
)

// containerMounts returns the paths that a command in dir may need if it names places: the modules and workspaces
// that it works on, the directories that those use or replace modules with, and their repositories.
func containerMounts(ctx context.Context, dir string, places []string) (mounts []string, git bool) {
	places = append(places, dir)
	for _, place := range slices.Compact(slices.Sorted(slices.Values(places))) {
		mod, work := nearest(place, "go.mod"), nearest(place, "go.work")
		mounts = append(mounts, cmp.Or(mod, work, place))
		if mod != "" {
			mounts = append(mounts, dirsOf(filepath.Join(mod, "go.mod"))...)
		}
		if work != "" {
			mounts = append(append(mounts, work), dirsOf(filepath.Join(work, "go.work"))...)
		}
		if top, ok := revision.Top(place); ok {
			mounts, git = append(mounts, top), true
			if storage, err := revision.Storage(ctx, top); err == nil && !isDirectory(filepath.Join(top, ".git")) {
				mounts = append(mounts, storage)
			}
		}
	}
	return mounts, git
}

var (
	// initPath matches the flags of ijongo init that take a path of this host.
	initPath = regexp.MustCompile(`^--?(o|file)(=|$)`)

	// ofImage matches the paths that the container needs for itself.
	ofImage = regexp.MustCompile(`^/((dev|proc|sys|usr/local/go)(/.*)?|go|etc|var|usr(/local)?|(usr/)?(s?bin|lib|include|share))?$`)
)

// placesOf returns what has to be mounted for the paths in the arguments of a command. Any argument may be a path,
// or end in one: -flag=PATH, NAME=PATH.
func placesOf(dir string, args []string) (places []string) {
	for i, arg := range args {
		// An absolute path outside a module may be meant for the disk of the server.
		forServer := i > 0 && args[0] == "init" && !initPath.MatchString(arg) && !initPath.MatchString(args[i-1])
		for more := true; more; _, arg, more = strings.Cut(arg, "=") {
			name := filepath.ToSlash(arg)
			if u, err := url.Parse(name); err == nil && u.Scheme == "file" {
				name = u.Path
			}
			if forServer && filepath.IsAbs(name) && nearest(name, "go.mod") == "" {
				continue
			}
			places = append(places, patterns.ModuleDirs(name)...)
			for _, alias := range throughLinks(filepath.Clean(modfiles.Resolve(dir, name))) {
				places = append(places, placeOf(alias)...)
			}
		}
	}
	return places
}

// placeOf returns the innermost directory of a path that exists, because a command may create the rest, or write
// beside a file. If that would hide a part of the image, it returns only the file, or nothing.
func placeOf(name string) []string {
	dir := name
	for !isDirectory(dir) && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
	}
	for _, place := range []string{dir, name} {
		if exists(place) && place != filepath.Dir(place) && !ofImage.MatchString(place) {
			return []string{place}
		}
	}
	return nil
}

// throughLinks returns a path, and the others that it becomes as its symbolic links are followed one by one.
// A link in a mounted directory is followed inside the container.
func throughLinks(name string) []string {
	names := []string{name}
	for i := 0; i < len(names); i++ {
		for link := names[i]; link != filepath.Dir(link) && !ofImage.MatchString(link); link = filepath.Dir(link) {
			target, err := os.Readlink(link)
			next := filepath.Join(modfiles.Resolve(filepath.Dir(link), target), names[i][len(link):])
			if err == nil && exists(link) && !slices.Contains(names, next) {
				names = append(names, next)
			}
		}
	}
	return names
}

// dirsOf returns the existing directories that a go.mod or go.work names. The go command reports
// what is wrong with the file.
func dirsOf(file string) (dirs []string) {
	text, _ := os.ReadFile(file)
	var names []string
	var replaced []*modfile.Replace
	if f, err := modfile.ParseWork(file, text, nil); err == nil {
		replaced = f.Replace
		for _, u := range f.Use {
			names = append(names, u.Path)
		}
	} else if f, err := modfile.Parse(file, text, nil); err == nil {
		replaced = f.Replace
	}
	for _, r := range replaced {
		if r.New.Version == "" {
			names = append(names, r.New.Path)
		}
	}
	for _, name := range names {
		name = modfiles.Resolve(filepath.Dir(file), name)
		if isDirectory(name) {
			dirs = append(dirs, throughLinks(filepath.Clean(name))...)
		}
	}
	return dirs
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}
