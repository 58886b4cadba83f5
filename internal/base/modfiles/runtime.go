package modfiles

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/base/packed"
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

// RuntimeVersion returns the version of the runtime that decides a module's defaults, or "". That is usually the
// required version. If go.mod requires a placeholder such as v0.0.0, and replaces the runtime by a copy in the
// module, it is the version of the copy.
func RuntimeVersion(f *modfile.File) (string, error) {
	version := Required(f, Runtime)
	isPlaceholder := version == "v0.0.0" || module.IsZeroPseudoVersion(version)
	if !isPlaceholder || !LeadsTo(f, Runtime, packed.Dir) {
		return version, nil
	}
	copied, err := packed.Version(filepath.Dir(f.Syntax.Name))
	return cmp.Or(copied, version), err
}
