package rewrite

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
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
	"github.com/ijongo/ijongo/rewrite/module"
)

// selection is the packages to instrument, as import paths.
type selection struct {
	roots  []string // matched by a pattern
	tested []string // the roots that are loaded with their tests
	others []string
	sited  []string // that get only sites
	seeded []string // that are only made deterministic

	restored []string // those of all these whose parts are from the cache

	matched []*packages.Package // the roots as go list has given them
	listed  []*packages.Package // all that it has given, so that nothing is listed twice
}

func (sel *selection) equal(other *selection) bool {
	return slices.Equal(sel.roots, other.roots) && slices.Equal(sel.others, other.others) && slices.Equal(sel.sited, other.sited) &&
		slices.Equal(sel.seeded, other.seeded) && slices.Equal(sel.restored, other.restored)
}

func (sel *selection) has(path string) bool {
	return slices.Contains(sel.roots, path) || slices.Contains(sel.others, path)
}

func (sel *selection) add(path string) {
	if !sel.has(path) {
		sel.others = append(sel.others, path)
	}
}

// selectPackages resolves patterns and modules to packages.
func (prog *program) selectPackages(ctx context.Context) (*selection, error) {
	c := prog.cfg
	patterns, err := prog.Patterns(ctx, c.Dir, c.Patterns)
	if err != nil {
		return nil, err
	}
	var more []string // whose tests are not built, and may need modules that go.sum lacks
	if c.Harness {
		patterns, more = patterns[:1], patterns[1:]
	}
	roots, tested, err := prog.matchRoots(ctx, patterns)
	if err != nil {
		return nil, err
	}
	programs, err := prog.loadPrograms(ctx)
	if err != nil {
		return nil, err
	}
	if c.Harness {
		prog.noteLinked(slices.Concat(roots, programs))
	}
	others, err := prog.match(ctx, more, false)
	if err != nil {
		return nil, err
	}
	sel := &selection{tested: tested, matched: roots, listed: slices.Concat(roots, others, programs)}
	for _, p := range roots {
		if !isTest(p) {
			sel.roots = append(sel.roots, p.PkgPath)
		}
	}
	if len(sel.roots) == 0 {
		return nil, fmt.Errorf("no packages match %s", strings.Join(c.Patterns, " "))
	}
	for _, p := range others {
		sel.add(p.PkgPath)
	}
	if err := prog.addImported(sel, slices.Concat(roots, others, programs)); err != nil {
		return nil, err
	}
	prog.addAwaited(sel, slices.Concat(roots, programs))
	prog.addAnnotated(sel, slices.Concat(roots, programs))
	for _, p := range programs {
		prog.addProgram(sel, p)
	}
	slices.Sort(sel.others)
	sel.sited = prog.selectSited(sel, roots, programs)
	run := module.Runner(ctx, prog.cfg.Dir)
	settings, err := golist.SettingsOf(ctx, run)
	if err != nil {
		return nil, err
	}
	if prog.determinism.reads, err = stdreads.Load(settings, run); err != nil {
		return nil, err
	}
	sel.seeded = prog.selectDeterministic(sel)
	prog.restore(sel, settings)
	return sel, nil
}

// match loads the metadata of packages that are to be instrumented.
func (prog *program) match(ctx context.Context, patterns []string, tests bool) ([]*packages.Package, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	loaded, err := list(ctx, prog.cfg.Dir, tests, patterns)
	if err != nil {
		return nil, err
	}
	// A wildcard also matches packages that nothing imports, whose dependencies go.mod need not have.
	if slices.ContainsFunc(patterns, isWildcard) {
		loaded = slices.DeleteFunc(loaded, func(p *packages.Package) bool {
			isNamed := slices.Contains(patterns, p.PkgPath) || prog.annotated(p.PkgPath)
			return p.Module != nil && !prog.links(p.PkgPath) && !isNamed
		})
	}
	if errs := loadErrors(loaded); len(errs) > 0 {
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

// isTestOnly reports whether p has no counterpart outside of tests. Others that
// were loaded for a test are ordinary packages, compiled against one with its
// test files.
func isTestOnly(p *packages.Package) bool {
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
func (prog *program) addImported(sel *selection, loaded []*packages.Package) error {
	wanted := map[string]bool{}
	for _, m := range prog.cfg.Modules {
		wanted[m] = false
	}
	for _, s := range prog.sidecars {
		for _, m := range s.Modules {
			if m.Path != prog.Main.Path {
				wanted[m.Path] = false
			}
		}
	}
	users := usersOfChange(prog.cfg.Before, loaded)
	packages.Visit(loaded, nil, func(p *packages.Package) {
		if p.Module != nil && p.Module.Path == module.Runtime {
			prog.declares = true
		}
		if isTestOnly(p) || !isInstrumentable(p) {
			return
		}
		prog.versions[p.Module.Path] = cmp.Or(replacement(p.Module), p.Module.Version)
		_, want := wanted[p.Module.Path]
		if want {
			wanted[p.Module.Path] = true
		}
		hasChanged := prog.links(p.PkgPath) && (touches(prog.cfg.Before, p) || users[p.PkgPath])
		if want || hasChanged || p.Module.Path == prog.Main.Path && (prog.cfg.Hook || prog.annotated(p.PkgPath)) {
			sel.add(p.PkgPath)
		}
	})
	var errs []error
	for _, m := range prog.cfg.Modules {
		if !wanted[m] {
			errs = append(errs, errors.New(prog.notImported(token.Position{}, "module "+m).Text()))
		}
	}
	return errors.Join(errs...)
}

// annotated reports whether a package has to be instrumented for the lines of a sidecar.
func (prog *program) annotated(path string) bool {
	return !slices.Contains(prog.cfg.guessedIn, path) && prog.hasSidecarLines(path)
}

func (prog *program) hasSidecarLines(path string) bool {
	return slices.ContainsFunc(prog.sidecarPackages(), func(sp *annot.SidecarPackage) bool { return sp.Path == path })
}

// sidecarPackages returns what all sidecars have below their package lines.
func (prog *program) sidecarPackages() (all []*annot.SidecarPackage) {
	for _, s := range prog.sidecars {
		all = append(all, s.Packages...)
	}
	return all
}

// readSidecars parses the annotation files.
func (prog *program) readSidecars() error {
	for _, name := range prog.cfg.Sidecars {
		src, err := textfile.Read(name, textfile.MaxSize)
		if err != nil {
			return err
		}
		s, faults := annot.ParseSidecar(name, src)
		prog.faults = append(prog.faults, faults...)
		read := &sidecar{Sidecar: s}
		if faults.Fatal(false) {
			read.unused = "other lines of the file are in error"
		}
		prog.sidecars = append(prog.sidecars, read)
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
