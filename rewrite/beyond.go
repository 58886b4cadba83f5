package rewrite

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/module"
)

// beyond loads packages that the patterns do not match. An annotation may depend on such a package, for example by
// calling one of its functions, and its validity must not depend on the patterns. Packages are loaded on demand.
type beyond struct {
	ctx    context.Context
	prog   *program
	listed []*packages.Package          // the packages of the main module; nil until find needs them
	typed  map[string]*packages.Package // by import path; the value is nil if load has returned no package
	err    error                        // the errors of all loads so far
}

// find returns the paths of the packages of the main module that meet a condition.
func (b *beyond) find(meets func(*packages.Package) bool) (paths []string) {
	b.prog.cfg.lookedBeyond = true
	if b.listed == nil && b.err == nil {
		b.listed, b.err = list(b.ctx, b.prog.Main.Dir, false, []string{"./..."})
	}
	for _, p := range b.listed {
		if meets(p) {
			paths = append(paths, p.PkgPath)
		}
	}
	return paths
}

// source is load with a cache. It implements [expr.Program.Source].
func (b *beyond) source(path string) *packages.Package {
	p, known := b.typed[path]
	if !known {
		var err error
		p, err = b.load(path)
		b.typed[path] = p
		b.err = errors.Join(b.err, err)
	}
	return p
}

// load type-checks a package. It returns nil for the standard library and for ijongo's runtime.
func (b *beyond) load(path string) (*packages.Package, error) {
	if p := b.prog.checker.byID[path]; p == nil {
		b.prog.cfg.lookedBeyond = true
	} else if !isInstrumentable(p) {
		return nil, nil
	}
	k := newChecker(b.prog.cfg.Compiler, b.prog.cfg.Dir)
	k.ImportsOnly = true
	k.fset = b.prog.Fset
	loaded, err := k.load(b.ctx, []string{path})
	if err != nil || len(loaded) == 0 || !isInstrumentable(loaded[0]) {
		return nil, err
	}
	if err := k.check(b.ctx); err != nil {
		return nil, err
	}
	return loaded[0], nil
}

// withMethod returns the packages that seem to declare a method of that name. It implements [expr.Program.WithMethod].
func (b *beyond) withMethod(name string) []string {
	method := regexp.MustCompile(fmt.Sprintf(`func\s*\(.*\)\s*%s\(`, name))
	return b.find(func(p *packages.Package) bool { return anyMatches(p.GoFiles, method) })
}

// withDirective returns the packages that have a directive with the verb and the name. Test files count too.
func (b *beyond) withDirective(verb annot.Verb, name string) []string {
	return b.withAny(func(_ *packages.Package, d *annot.Placed) bool { return d.Verb == verb && d.Name == name })
}

// withAny returns the packages with a directive that meets a condition. Test files count too.
func (b *beyond) withAny(meets func(*packages.Package, *annot.Placed) bool) []string {
	return b.find(func(p *packages.Package) bool {
		tests, err := module.Sources(p.Dir, "_test.go")
		b.err = errors.Join(b.err, err)
		return anyDirective(p, slices.Concat(p.GoFiles, tests), meets)
	})
}

// anyDirective reports whether some files of a package have a directive that meets a condition.
func anyDirective(p *packages.Package, filenames []string, meets func(*packages.Package, *annot.Placed) bool) bool {
	return slices.ContainsFunc(filenames, func(filename string) bool {
		placed, _ := directivesIn(filename)
		return slices.ContainsFunc(placed, func(d *annot.Placed) bool { return meets(p, d) })
	})
}

// counterparts returns the packages outside the patterns without which an annotation would be incomplete.
// For the build of a harness it returns only packages that this links.
func (b *beyond) counterparts() (paths []string) {
	prog := b.prog
	paths = b.withMissingStages()
	if !prog.cfg.Harness {
		paths = slices.Concat(paths, b.withMissingHalves(), b.possibleWriters())
	}
	isMatched := func(path string) bool {
		return slices.Contains(prog.cfg.checked.selection.roots, path) || slices.Contains(prog.cfg.Patterns, path)
	}
	return slices.DeleteFunc(paths, isMatched)
}

// withMissingHalves returns the packages that complete a pair of //ijon:eventually NAME and //ijon:fulfill NAME,
// of which the plan has only one half.
func (b *beyond) withMissingHalves() (paths []string) {
	for _, pair := range b.prog.annotations.implications {
		for _, verb := range []annot.Verb{annot.Eventually, annot.Fulfill} {
			hasHalf := slices.ContainsFunc(pair.parts, func(p implicationPart) bool { return p.Verb == verb })
			if !hasHalf {
				paths = append(paths, b.withDirective(verb, pair.parts[0].Name)...)
			}
		}
	}
	return paths
}

// possibleWriters returns the packages that may write a watched field for which the plan has found no write, and
// all that can write the field of a check.
func (b *beyond) possibleWriters() (paths []string) {
	for _, w := range b.prog.watches {
		needsAll := w.check && !w.inTest && w.field().IsExported()
		if w.writes > 0 && !needsAll {
			continue
		}
		mayWrite := func(p *packages.Package) bool {
			return p.Imports[w.pkg.PkgPath] != nil && (needsAll || anyMatches(p.GoFiles, w.mention()))
		}
		paths = append(paths, b.find(mayWrite)...)
	}
	return paths
}
