package main

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/modfiles"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/project/patterns"
)

// containerMounts returns the directories that a command in dir may need: the modules and workspaces
// that it works on, the directories that those use or replace modules with, and their repositories.
func containerMounts(ctx context.Context, dir string, args []string) (mounts []string, git bool) {
	places := append([]string{dir}, placesOf(dir, args)...)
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

// placesOf returns the directories to which the arguments of a command lead. An absolute path
// counts only if it is in a module: it may be an argument of a server, and meant for its disk.
func placesOf(dir string, args []string) (places []string) {
	for _, arg := range args {
		if _, value, ok := strings.Cut(arg, "="); ok {
			arg = value[strings.LastIndex(value, "=")+1:] // -flag=PATH, or NAME=PATH
		}
		arg = filepath.ToSlash(arg)
		places = append(places, patterns.ModuleDirs(arg)...)
		name := filepath.FromSlash(strings.TrimSuffix(arg, "/..."))
		outside := !filepath.IsAbs(name) && strings.HasPrefix(filepath.ToSlash(filepath.Clean(name))+"/", "../")
		name = modfiles.Resolve(dir, name)
		for !isDirectory(name) && name != filepath.Dir(name) {
			name = filepath.Dir(name)
		}
		if name != filepath.Dir(name) && (outside || nearest(name, "go.mod") != "") {
			places = append(places, name)
		}
	}
	return places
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
			dirs = append(dirs, filepath.Clean(name))
		}
	}
	return dirs
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}
