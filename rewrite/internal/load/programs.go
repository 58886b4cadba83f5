package load

import (
	"bytes"
	"context"
	"go/token"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// loadPrograms loads the metadata of Config.Programs. It leaves out those that are
// missing: building them gives the better error.
func (ld *loader) loadPrograms(ctx context.Context) ([]*packages.Package, error) {
	if len(ld.Config.Programs) == 0 {
		return nil, nil
	}
	loaded, err := typecheck.List(ctx, ld.Config.Dir, false, ld.Config.Programs)
	return slices.DeleteFunc(loaded, func(p *packages.Package) bool { return !IsInstrumentable(p) }), err
}

// addProgram selects what is annotated or changed in a program. If anything in it is
// selected, so is its main package, which hands the feedback to the harness.
func (ld *loader) addProgram(sel *selection, main *packages.Package) {
	var all, own []*packages.Package
	for p := range packages.Postorder([]*packages.Package{main}) {
		if !IsInstrumentable(p) {
			continue
		}
		if all = append(all, p); p.Module.Path == main.Module.Path {
			own = append(own, p)
		}
	}
	// All of the module, as for a sidecar: any of its packages may write a watched field.
	if slices.ContainsFunc(own, hasDirectives) {
		for _, p := range own {
			sel.add(p.PkgPath)
		}
	}
	for _, p := range all {
		if ld.annotated(p.PkgPath) {
			sel.add(p.PkgPath)
		}
		if sel.Has(p.PkgPath) {
			sel.add(main.PkgPath)
		}
	}
}

// hasDirectives reports whether the source of p may have directives.
func hasDirectives(p *packages.Package) bool {
	return slices.ContainsFunc(p.GoFiles, func(name string) bool {
		src, err := os.ReadFile(name)
		return err != nil || bytes.Contains(src, []byte("ijon:")) // loading it reports the error
	})
}

// noteLinked notes the packages in the binaries that will be built.
func (ld *loader) noteLinked(binaries []*packages.Package) {
	ld.linked = map[string]bool{}
	for p := range packages.Postorder(binaries) {
		ld.linked[p.PkgPath] = true
	}
}

// Links reports whether a package may be in a binary that is built from the copy.
func (prog *Code) Links(path string) bool { return prog.linked == nil || prog.linked[path] }

// NotImported is the error for a module or package in which annotations would have no effect.
func (prog *Code) NotImported(pos token.Position, what string) *annot.Error {
	c := prog.Config
	by := c.Patterns
	if c.Harness {
		by = by[:1]
	}
	e := annot.ErrorAt(pos, "", "%s is not imported by %s", what, strings.Join(slices.Concat(by, c.Programs), " "))
	if prog.linked[module.Runtime+"/cluster"] {
		e.Hint = "a Program counts, unless it has @VERSION"
	}
	return e
}

// Qualified names a function of a package as a stack trace does.
func Qualified(pkg, function string) string {
	dir, base := path.Split(pkg)
	return dir + strings.ReplaceAll(base, ".", "%2e") + "." + function
}
