package load

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// beyond loads packages that the patterns do not match. An annotation may depend on such a package, for example by
// calling one of its functions, and its validity must not depend on the patterns. Packages are loaded on demand.
type beyond struct {
	ctx    context.Context
	prog   *Code
	listed []*packages.Package          // the packages of the main module; nil until find needs them
	typed  map[string]*packages.Package // by import path; the value is nil if load has returned no package
	Err    error                        // the errors of all loads so far
}

// Find returns the paths of the packages of the main module that meet a condition.
func (b *beyond) Find(meets func(*packages.Package) bool) (paths []string) {
	b.prog.Config.LookedBeyond = true
	if b.listed == nil && b.Err == nil {
		b.listed, b.Err = typecheck.List(b.ctx, b.prog.Main.Dir, false, []string{"./..."})
	}
	for _, p := range b.listed {
		if meets(p) {
			paths = append(paths, p.PkgPath)
		}
	}
	return paths
}

// Source is load with a cache. It implements [expr.Program.Source].
func (b *beyond) Source(path string) *packages.Package {
	p, known := b.typed[path]
	if !known {
		var err error
		p, err = b.load(path)
		b.typed[path] = p
		b.Err = errors.Join(b.Err, err)
	}
	return p
}

// load type-checks a package. It returns nil for the standard library and for ijongo's runtime.
func (b *beyond) load(path string) (*packages.Package, error) {
	if p := b.prog.Checker.ByID[path]; p == nil {
		b.prog.Config.LookedBeyond = true
	} else if !IsInstrumentable(p) {
		return nil, nil
	}
	k := typecheck.NewChecker(b.prog.Config.Compiler, b.prog.Config.Dir)
	k.ImportsOnly = true
	k.Fset = b.prog.Fset
	loaded, err := k.List(b.ctx, []string{path})
	if err != nil || len(loaded) == 0 || !IsInstrumentable(loaded[0]) {
		return nil, err
	}
	if err := k.Check(b.ctx); err != nil {
		return nil, err
	}
	return loaded[0], nil
}

// withMethod returns the packages that seem to declare a method of that name. It implements [expr.Program.WithMethod].
func (b *beyond) withMethod(name string) []string {
	method := regexp.MustCompile(fmt.Sprintf(`func\s*\(.*\)\s*%s\(`, name))
	return b.Find(func(p *packages.Package) bool { return AnyMatches(p.GoFiles, method) })
}

// WithDirective returns the packages that have a directive with the verb and the name. Test files count too.
func (b *beyond) WithDirective(verb annot.Verb, name string) []string {
	return b.WithAny(func(_ *packages.Package, d *annot.Placed) bool { return d.Verb == verb && d.Name == name })
}

// WithAny returns the packages with a directive that meets a condition. Test files count too.
func (b *beyond) WithAny(meets func(*packages.Package, *annot.Placed) bool) []string {
	return b.Find(func(p *packages.Package) bool {
		tests, err := module.Sources(p.Dir, "_test.go")
		b.Err = errors.Join(b.Err, err)
		return AnyDirective(p, slices.Concat(p.GoFiles, tests), meets)
	})
}

// AnyDirective reports whether some files of a package have a directive that meets a condition.
func AnyDirective(p *packages.Package, filenames []string, meets func(*packages.Package, *annot.Placed) bool) bool {
	return slices.ContainsFunc(filenames, func(filename string) bool {
		placed, _ := DirectivesIn(filename)
		return slices.ContainsFunc(placed, func(d *annot.Placed) bool { return meets(p, d) })
	})
}
