package target

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/baseline"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Contents says what goes into a bundle.
type Contents struct {
	Patterns []string // of packages
	Spec     Spec     // of each fuzz function; tests have only its tags, versions and change
	Files    []string // of the module, which are read at run time

	Tests    bool   // in place of the fuzz functions
	Race     bool   // for tests
	Baseline string // for tests; empty is the default, if that exists

	Built func(*Target, *build.Binary) // is called for each binary of fuzz functions
}

// A packer writes a bundle.
type packer struct {
	Contents
	source Source
	w      *bundle.Writer
}

// Pack writes a bundle with this program into dir, in place of one that is there.
func (s Source) Pack(ctx context.Context, dir string, c Contents) (_ *bundle.Bundle, err error) {
	if s.Bundle != nil {
		return nil, errors.New("ijongo bundle: this command is part of a bundle (run the installed ijongo)")
	}
	if err := checkPlatform(ctx); err != nil {
		return nil, err
	}
	command, err := os.Executable()
	if err != nil {
		return nil, err
	}
	p := &packer{Contents: c, source: s}
	add, tests := p.addTargets, (*bundle.Tests)(nil)
	if c.Tests {
		add, tests = p.addTests, &bundle.Tests{With: c.Spec.Info.With, Changed: c.Spec.Info.Changed}
	}
	if p.w, err = bundle.Create(dir, command, tests); err != nil {
		return nil, fmt.Errorf("ijongo bundle: %w", err)
	}
	defer func() { err = errors.Join(err, p.w.Close()) }()
	for _, name := range c.Files {
		if err := p.addFile(ctx, name); err != nil {
			return nil, fmt.Errorf("ijongo bundle: -file %s: %w", name, err)
		}
	}
	if err := add(ctx); err != nil {
		return nil, err
	}
	if err := p.w.Commit(); err != nil {
		return nil, fmt.Errorf("ijongo bundle: %w", err)
	}
	return &p.w.Bundle, nil
}

// checkPlatform refuses to build targets that the bundled command could not run.
func checkPlatform(ctx context.Context) error {
	out, err := module.Go(ctx, ".", "env", "GOOS", "GOARCH")
	if err != nil {
		return err
	}
	if want, own := strings.Join(strings.Fields(string(out)), "/"), runtime.GOOS+"/"+runtime.GOARCH; want != own {
		return fmt.Errorf("ijongo bundle: the go command builds for %s, but this ijongo is for %s (make the bundle on a machine or in a container like the nodes)", want, own)
	}
	return nil
}

func (p *packer) addFile(ctx context.Context, name string) error {
	abs, err := filepath.Abs(name)
	if err != nil {
		return err
	}
	info, err := os.Stat(abs)
	if err != nil {
		return err
	}
	dir := abs
	if !info.IsDir() {
		dir = filepath.Dir(abs)
	}
	b, err := module.Find(ctx, dir)
	if err != nil {
		return err
	}
	rel, err := filepath.Rel(b.Main.Dir, abs)
	if err != nil || !filepath.IsLocal(rel) {
		return fmt.Errorf("outside the module %s (copy it into the module)", b.Main.Path)
	}
	return p.w.AddFiles(b.Main.Dir, b.Main.Path, rel)
}

// addTargets adds the fuzz functions, with one binary for those of a package.
func (p *packer) addTargets(ctx context.Context) error {
	if _, err := patterns.Resolve(ctx, p.Patterns...); err != nil { // -tests would not help
		return err
	}
	all, err := p.source.Functions(ctx, p.Spec, p.Patterns)
	if errors.As(err, new(loadError)) {
		return err
	}
	if err != nil {
		return fmt.Errorf("%w\nTo bundle tests for ijongo test -seeds, add -tests", err)
	}
	for _, functions := range ordered.Groups(all, func(fn Function) *build.Package { return fn.Package }) {
		if err := p.addPackage(ctx, functions); err != nil {
			return err
		}
	}
	return nil
}

// addPackage adds the fuzz functions of one package, which share a binary.
func (p *packer) addPackage(ctx context.Context, functions []Function) error {
	t, err := p.source.Open(ctx, p.Spec.For(functions[0]))
	if err != nil {
		return err
	}
	return t.Borrow(ctx, func(b *build.Binary) (err error) {
		p.Built(t, b)
		fuzz := &bundle.Fuzz{Targets: []string{t.Name}, Simulated: t.Package.Simulated, Built: t.Info}
		for _, fn := range functions[1:] {
			fuzz.Targets = append(fuzz.Targets, fn.Name)
		}
		if fuzz.Variables, err = t.Variables(ctx); err != nil {
			return err
		}
		if fuzz.Sum, err = t.Sum(ctx); err != nil {
			return err
		}
		fuzz.Fingerprint, err = t.fingerprintOf(ctx, fuzz.Targets)
		if err != nil {
			return err
		}
		return p.w.AddTarget(&bundle.Package{ImportPath: t.Package.ImportPath, Local: fromHere(t.Package.Dir), Fuzz: fuzz}, t.Package.Dir, b)
	})
}

// addTests builds the tests as ijongo test -seeds does, and adds them.
func (p *packer) addTests(ctx context.Context) (err error) {
	if p.Patterns, err = p.source.OneModule(ctx, p.Patterns); err != nil {
		return err
	}
	tests := p.w.Tests
	if p.Race {
		tests.Flags = append(tests.Flags, "-race")
	}
	if tags := p.Spec.Info.Tags; tags != "" {
		tests.Flags = append(tests.Flags, "-tags="+tags)
	}
	if ctx, err = p.source.TestContext(ctx, p.Patterns, p.Spec.Info); err != nil {
		return fmt.Errorf("ijongo bundle: %w", err)
	}
	if tests.Sum, err = p.source.TestSum(ctx, tests.Flags, p.Patterns); err != nil {
		return err
	}
	if err := p.addBaseline(ctx); err != nil {
		return err
	}
	c := &suite.Config{Patterns: p.Patterns, Flags: tests.Flags, Changed: tests.Changed, Wall: time.Minute, Date: simulator.Today()}
	if c.Scratch, err = flake.NewScratch(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Scratch.Remove()) }()
	packages, err := p.source.Tests(ctx, c)
	if err != nil {
		return err
	}
	p.source.Logf("building the tests of %s", plural.Of(len(packages), "package"))
	binaries, err := BuildTests(ctx, c, packages)
	if err != nil {
		return err
	}
	for _, pkg := range packages { // in their order, not that of the builds
		if pkg.Clusters {
			p.source.Logf("the clusters of %s and their scenarios are left out (ijongo test replays those in a checkout)", pkg.ImportPath)
		}
		if b := binaries[pkg.ImportPath]; b != nil {
			tests.GOROOT = b.GOROOT
			err = errors.Join(err, p.w.Add(&bundle.Package{ImportPath: pkg.ImportPath, Local: fromHere(pkg.Dir), Clusters: pkg.Clusters}, pkg.Dir, b.Path))
		}
	}
	if len(binaries) == 0 && tests.Changed == "" {
		return fmt.Errorf("ijongo bundle: %s: no tests", strings.Join(p.Patterns, " "))
	}
	return err
}

// addBaseline adds the known findings, and the lines of source by which they are recognized.
func (p *packer) addBaseline(ctx context.Context) error {
	root := ownRoot(ctx)
	file := cmp.Or(p.Baseline, filepath.Join(root, bundle.Baseline))
	known, err := baseline.Read(file)
	if p.Baseline == "" && errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if p.w.Tests.Lines, err = known.Lines(root); err != nil {
		return err
	}
	return p.w.AddBaseline(file)
}

// fromHere returns a directory as a relative package pattern, if it can be one.
func fromHere(dir string) string {
	wd, _ := os.Getwd() // without it, Rel fails
	if rel, err := filepath.Rel(wd, dir); err == nil {
		return quote.LocalPath(rel)
	}
	return dir
}
