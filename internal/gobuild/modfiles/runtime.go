package modfiles

import (
	"path"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

// Runtime is the module that harnesses and instrumented code import.
const Runtime = "github.com/ijongo/ijongo/runtime"

// Required returns the version of a module that a go.mod requires, or "".
func Required(f *modfile.File, path string) string {
	for _, r := range f.Require {
		if r.Mod.Path == path {
			return r.Mod.Version
		}
	}
	return ""
}

// Replaces reports whether a go.mod has a replace line for a module.
func Replaces(f *modfile.File, path string) bool {
	return slices.ContainsFunc(f.Replace, func(r *modfile.Replace) bool { return r.Old.Path == path })
}

// LeadsTo reports whether a go.mod replaces all versions of a module by a relative directory.
func LeadsTo(f *modfile.File, modulePath, dir string) bool {
	return slices.ContainsFunc(f.Replace, func(r *modfile.Replace) bool {
		return r.Old == module.Version{Path: modulePath} && r.New.Version == "" && path.Clean(r.New.Path) == dir
	})
}
