package goenv

import (
	"context"
	"errors"
	"slices"
)

// ChooseCgo returns e for simulating the packages that arguments of go list name in dir. Cgo is on
// only if they are built from C outside the standard library: without it processes start faster.
// It leaves an earlier choice as it is, and cgo to the race detector.
func (e Env) ChooseCgo(ctx context.Context, dir string, args ...string) Env {
	switch {
	case e.Get("CGO_ENABLED") != "" || e.Race():
		return e
	case len(e.PackagesInC(ctx, dir, args...)) > 0:
		return e.With("CGO_ENABLED=1")
	}
	return e.With("CGO_ENABLED=0")
}

// ErrC is wrapped by the error of a build in which a package with C does not compile.
var ErrC = errors.New("written in C")

// A Package is what PackagesInC knows of one.
type Package struct {
	ImportPath, Name, Dir string
	Standard              bool
	CgoFiles              []string
}

// PackagesInC returns the packages with cgo, outside the standard library, from which those are
// built that arguments of go list name in dir. It ignores errors, which a build reports.
func (e Env) PackagesInC(ctx context.Context, dir string, args ...string) []Package {
	list := []string{"list", "-e", "-deps", "-json=ImportPath,Name,Dir,Standard,CgoFiles"}
	all, _ := Decode[Package](e.Go(ctx, dir, append(list, args...)...))
	return slices.DeleteFunc(all, func(p Package) bool { return p.Standard || len(p.CgoFiles) == 0 })
}
