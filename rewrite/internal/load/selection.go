package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/token"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// selection is the packages to instrument, as import paths.
type selection struct {
	Roots  []string // matched by a pattern
	tested []string // the roots that are loaded with their tests
	others []string
	sited  []string // that get only sites
	seeded []string // that are only made deterministic

	restored []string // those of all these whose parts are from the cache

	matched []*packages.Package // the roots as go list has given them
	Listed  []*packages.Package // all that it has given, so that nothing is listed twice
}

func (sel *selection) equal(other *selection) bool {
	return slices.Equal(sel.Roots, other.Roots) && slices.Equal(sel.others, other.others) && slices.Equal(sel.sited, other.sited) &&
		slices.Equal(sel.seeded, other.seeded) && slices.Equal(sel.restored, other.restored)
}

func (sel *selection) Has(path string) bool {
	return slices.Contains(sel.Roots, path) || slices.Contains(sel.others, path)
}

func (sel *selection) add(path string) {
	if !sel.Has(path) {
		sel.others = append(sel.others, path)
	}
}

// selectPackages resolves patterns and modules to packages.
func (ld *loader) selectPackages(ctx context.Context) (*selection, error) {
	c := ld.Config
	patterns, err := ld.Patterns(ctx, c.Dir, c.Patterns)
	if err != nil {
		return nil, err
	}
	var more []string // whose tests are not built, and may need modules that go.sum lacks
	if c.Harness {
		patterns, more = patterns[:1], patterns[1:]
	}
	roots, tested, err := ld.matchRoots(ctx, patterns)
	if err != nil {
		return nil, err
	}
	programs, err := ld.loadPrograms(ctx)
	if err != nil {
		return nil, err
	}
	if c.Harness {
		ld.noteLinked(slices.Concat(roots, programs))
	}
	others, err := ld.match(ctx, more, false)
	if err != nil {
		return nil, err
	}
	sel := &selection{tested: tested, matched: roots, Listed: slices.Concat(roots, others, programs)}
	for _, p := range roots {
		if !isTest(p) {
			sel.Roots = append(sel.Roots, p.PkgPath)
		}
	}
	if len(sel.Roots) == 0 {
		return nil, fmt.Errorf("no packages match %s", strings.Join(c.Patterns, " "))
	}
	for _, p := range others {
		sel.add(p.PkgPath)
	}
	if err := ld.addImported(sel, slices.Concat(roots, others, programs)); err != nil {
		return nil, err
	}
	ld.addAwaited(sel, slices.Concat(roots, programs))
	ld.addAnnotated(sel, slices.Concat(roots, programs))
	for _, p := range programs {
		ld.addProgram(sel, p)
	}
	slices.Sort(sel.others)
	sel.sited = ld.selectSited(sel, roots, programs)
	run := module.Runner(ctx, ld.Config.Dir)
	settings, err := golist.SettingsOf(ctx, run)
	if err != nil {
		return nil, err
	}
	if ld.Determinism.Reads, err = stdreads.Load(settings, run); err != nil {
		return nil, err
	}
	sel.seeded = ld.selectDeterministic(sel)
	ld.restore(sel, settings)
	return sel, nil
}

// match loads the metadata of packages that are to be instrumented.
func (ld *loader) match(ctx context.Context, patterns []string, tests bool) ([]*packages.Package, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	loaded, err := typecheck.List(ctx, ld.Config.Dir, tests, patterns)
	if err != nil {
		return nil, err
	}
	// A wildcard also matches packages that nothing imports, whose dependencies go.mod need not have.
	if slices.ContainsFunc(patterns, isWildcard) {
		loaded = slices.DeleteFunc(loaded, func(p *packages.Package) bool {
			isNamed := slices.Contains(patterns, p.PkgPath) || ld.annotated(p.PkgPath)
			return p.Module != nil && !ld.Links(p.PkgPath) && !isNamed
		})
	}
	if errs := typecheck.LoadErrors(loaded); len(errs) > 0 {
		return nil, errs
	}
	for _, p := range loaded {
		if err := mayInstrument(p); err != nil && !isTest(p) {
			return nil, err
		}
	}
	return loaded, nil
}

func isWildcard(pattern string) bool { return strings.Contains(pattern, "...") }

func isTest(p *packages.Package) bool { return p.ForTest != "" || strings.HasSuffix(p.ID, ".test") }

// IsTestOnly reports whether p has no counterpart outside of tests. Others that
// were loaded for a test are ordinary packages, compiled against one with its
// test files.
func IsTestOnly(p *packages.Package) bool {
	return strings.HasSuffix(p.ID, ".test") || p.ForTest != "" && p.PkgPath == p.ForTest+"_test"
}

func mayInstrument(p *packages.Package) error {
	switch {
	case p.Module == nil:
		return fmt.Errorf("%s is in the standard library, which is never instrumented", p.PkgPath)
	case p.Module.Path == module.Runtime:
		return fmt.Errorf("%s is part of ijongo, which is never instrumented", p.PkgPath)
	}
	return nil
}

// addImported adds what the patterns stand for beside the packages they
// match: packages of modules to instrument, those that have changed or may use a
// changed declaration, and with Hook those of the main module, as far as they are imported.
func (ld *loader) addImported(sel *selection, loaded []*packages.Package) error {
	wanted := map[string]bool{}
	for _, m := range ld.Config.Modules {
		wanted[m] = false
	}
	for _, s := range ld.Sidecars {
		for _, m := range s.Modules {
			if m.Path != ld.Main.Path {
				wanted[m.Path] = false
			}
		}
	}
	users := usersOfChange(ld.Config.Before, loaded)
	packages.Visit(loaded, nil, func(p *packages.Package) {
		if p.Module != nil && p.Module.Path == module.Runtime {
			ld.Declares = true
		}
		if IsTestOnly(p) || !IsInstrumentable(p) {
			return
		}
		ld.Versions[p.Module.Path] = cmp.Or(replacement(p.Module), p.Module.Version)
		_, want := wanted[p.Module.Path]
		if want {
			wanted[p.Module.Path] = true
		}
		hasChanged := ld.Links(p.PkgPath) && (Touches(ld.Config.Before, p) || users[p.PkgPath])
		if want || hasChanged || p.Module.Path == ld.Main.Path && (ld.Config.Hook || ld.annotated(p.PkgPath)) {
			sel.add(p.PkgPath)
		}
	})
	var errs []error
	for _, m := range ld.Config.Modules {
		if !wanted[m] {
			errs = append(errs, errors.New(ld.NotImported(token.Position{}, "module "+m).Text()))
		}
	}
	return errors.Join(errs...)
}

// annotated reports whether a package has to be instrumented for the lines of a sidecar.
func (prog *Code) annotated(path string) bool {
	return !slices.Contains(prog.Config.GuessedIn, path) && prog.HasSidecarLines(path)
}

func (prog *Code) HasSidecarLines(path string) bool {
	return slices.ContainsFunc(prog.sidecarPackages(), func(sp *annot.SidecarPackage) bool { return sp.Path == path })
}

// sidecarPackages returns what all sidecars have below their package lines.
func (prog *Code) sidecarPackages() (all []*annot.SidecarPackage) {
	for _, s := range prog.Sidecars {
		all = append(all, s.Packages...)
	}
	return all
}

// readSidecars parses the annotation files.
func (ld *loader) readSidecars() error {
	for _, name := range ld.Config.Sidecars {
		src, err := textfile.Read(name, textfile.MaxSize)
		if err != nil {
			return err
		}
		s, faults := annot.ParseSidecar(name, src)
		ld.Faults = append(ld.Faults, faults...)
		read := &Sidecar{Sidecar: s}
		if faults.Fatal(false) {
			read.Unused = "other lines of the file are in error"
		}
		ld.Sidecars = append(ld.Sidecars, read)
	}
	return nil
}

// replacement is the version that replaces the one that is required, or "".
func replacement(m *packages.Module) string {
	if m.Replace == nil {
		return ""
	}
	return m.Replace.Version
}

// addAnnotated selects the imported packages that have checks. If a harness of nodes imports a package, any annotation
// is enough. When a selected package is in a dependency, the other imported packages of that module are selected too,
// because any of them may write a watched field.
func (ld *loader) addAnnotated(sel *selection, loaded []*packages.Package) {
	var rest []*packages.Package
	inNodes := linkedWithNodes(loaded)
	annotatedDependencies := map[string]bool{} // by module path
	for p := range packages.Postorder(loaded) {
		if IsTestOnly(p) || !IsInstrumentable(p) || sel.Has(p.PkgPath) {
			continue
		}
		isNeeded := slices.ContainsFunc(p.GoFiles, hasCheck)
		if !isNeeded && inNodes[p] {
			isNeeded = slices.ContainsFunc(p.GoFiles, hasDirective)
		}
		if !isNeeded {
			rest = append(rest, p)
			continue
		}
		sel.add(p.PkgPath)
		if p.Module.Path != ld.Main.Path {
			annotatedDependencies[p.Module.Path] = true
		}
	}
	for _, p := range rest {
		if annotatedDependencies[p.Module.Path] {
			sel.add(p.PkgPath)
		}
	}
}

// IsInstrumentable reports whether p is outside the standard library and ijongo's runtime.
func IsInstrumentable(p *packages.Package) bool { return mayInstrument(p) == nil }

// linkedWithNodes returns the packages in the test binaries whose tests use package nodes, and not package cluster.
func linkedWithNodes(loaded []*packages.Package) map[*packages.Package]bool {
	testsUse := func(path, name string) bool {
		return slices.ContainsFunc(loaded, func(p *packages.Package) bool {
			return p.ForTest == path && p.Imports[module.Runtime+"/"+name] != nil
		})
	}
	var tests []*packages.Package
	for _, p := range loaded {
		if p.ForTest != "" && testsUse(p.ForTest, "nodes") && !testsUse(p.ForTest, "cluster") {
			tests = append(tests, p)
		}
	}
	linked := map[*packages.Package]bool{}
	for p := range packages.Postorder(tests) {
		linked[p] = true
	}
	return linked
}

// Touches reports whether a change is in what a package compiles or embeds. The set may be nil.
func Touches(set *change.Set, p *packages.Package) bool { return set.Touches(p.Dir, p.EmbedPatterns) }

// usersOfChange returns the paths of the packages that may use a changed declaration. It leaves out the modules in the
// module cache that have no such declaration themselves, because they would take long to build.
func usersOfChange(set *change.Set, loaded []*packages.Package) map[string]bool {
	modules := map[string]bool{}
	users := Dependents(loaded, func(p *packages.Package) bool {
		declares := IsInstrumentable(p) && set.ReachesImporters(p.Dir, p.EmbedPatterns)
		if declares {
			modules[p.Module.Path] = true
		}
		return declares
	})
	for p := range packages.Postorder(loaded) {
		if p.Module != nil && golist.InCache(p.Module) && !modules[p.Module.Path] {
			delete(users, p.PkgPath)
		}
	}
	return users
}

// addAwaited selects the packages in which scenarios wait for a place. The search that found such a scenario may have
// instrumented its package only because that had changed.
func (ld *loader) addAwaited(sel *selection, loaded []*packages.Package) {
	for _, name := range ld.Config.Awaited {
		if revision.NamedPlace(name) == "" {
			continue
		}
		var named []string // a place has only the name of its package
		for p := range packages.Postorder(loaded) {
			if strings.HasPrefix(name, p.Name+".") && IsInstrumentable(p) && !IsTestOnly(p) {
				named = append(named, p.PkgPath)
			}
		}
		if !slices.ContainsFunc(named, sel.Has) {
			for _, path := range named {
				sel.add(path)
			}
		}
	}
}
