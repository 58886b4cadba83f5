package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/suite"
	"github.com/ijongo/ijongo/internal/baseline"
	"github.com/ijongo/ijongo/internal/bundle"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/simulator"
)

// bundleFlags are the flags of ijongo bundle.
type bundleFlags struct {
	fuzzFlags
	out, baseline string
	files         list
	tests, race   bool
}

func runBundle(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	var f bundleFlags
	if err := f.parse(args, stdout); err != nil {
		return err
	}
	if err := checkBundlePlatform(ctx); err != nil {
		return err
	}
	command, err := os.Executable()
	if err != nil {
		return err
	}
	add, tests, use := f.addTargets, (*bundle.Tests)(nil), []string{"fuzz", "-time", "1h"}
	if f.tests {
		add, tests, use = f.addTests, new(bundle.Tests), []string{"test", "-ci"}
	}
	w, err := bundle.Create(f.out, command, tests)
	if err != nil {
		return fmt.Errorf("ijongo bundle: %w", err)
	}
	defer func() { err = errors.Join(err, w.Close()) }()
	if err := f.addFiles(ctx, w); err != nil {
		return err
	}
	if err := add(ctx, w, stderr); err != nil {
		return err
	}
	if err := w.Commit(); err != nil {
		return fmt.Errorf("ijongo bundle: %w", err)
	}
	var total int64
	for _, file := range w.Files {
		total += file.Size
	}
	fmt.Fprintf(stderr, "ijongo: bundled %s for %s/%s: %.0f MB\n", plural.Of(len(w.Packages), "package"), runtime.GOOS, runtime.GOARCH, float64(total)/1e6)
	_, err = fmt.Fprintln(stdout, quote.Shell(append([]string{localPath(filepath.Join(f.out, bundle.Command))}, use...)...))
	return err
}

func (f *bundleFlags) parse(args []string, stdout io.Writer) error {
	fs := flag.NewFlagSet("bundle", flag.ContinueOnError)
	fs.StringVar(&f.out, "o", "bundle", "write the bundle to `DIR`, in place of one that is there")
	fs.Var(&f.files, "file", "also include `PATH`, a file or directory of the module that is read at run time; may be repeated (testdata is always included)")
	fs.BoolVar(&f.tests, "tests", false, "bundle the tests, for ijongo test -seeds, instead of the fuzz functions")
	fs.BoolVar(&f.race, "race", false, "with -tests, build with the race detector")
	fs.StringVar(&f.baseline, "baseline", "", "with -tests, findings listed in `FILE` are only notes (default "+baselineName+" in the module's root, if it exists)")
	fs.StringVar(&f.changed, "changed", "", "aim at what has changed since `REVISION`, as ijongo fuzz and ijongo test do")
	aimFlag(fs, &f.aims)
	f.targetFlags(fs)
	err := parseFlags(fs, args, "[flags] PACKAGES", stdout)
	if err != nil {
		return err
	}
	if bundled != nil {
		return errors.New("ijongo bundle: this command is part of a bundle (run the installed ijongo)")
	}
	fs.Visit(func(given *flag.Flag) {
		if f.tests && slices.Contains([]string{"run", "annotations", "dict", "instrument", "skip", "aim"}, given.Name) {
			err = fmt.Errorf("ijongo bundle: -%s is for fuzz functions (leave it out; tests are selected when the bundle runs)", given.Name)
		}
		if !f.tests && (given.Name == "race" || given.Name == "baseline") {
			err = fmt.Errorf("ijongo bundle: -%s is for tests (add -tests)", given.Name)
		}
	})
	f.patterns = fs.Args()
	if bad := f.take(f.patterns[:min(len(f.patterns), 1)]); bad != nil {
		return fmt.Errorf("ijongo bundle: %w", bad)
	}
	return err
}

// checkBundlePlatform refuses to build targets that the bundled command could not run.
func checkBundlePlatform(ctx context.Context) error {
	out, err := module.Go(ctx, ".", "env", "GOOS", "GOARCH")
	if err != nil {
		return err
	}
	if want, own := strings.Join(strings.Fields(string(out)), "/"), runtime.GOOS+"/"+runtime.GOARCH; want != own {
		return fmt.Errorf("ijongo bundle: the go command builds for %s, but this ijongo is for %s (make the bundle on a machine or in a container like the nodes)", want, own)
	}
	return nil
}

// addFiles adds those of -file.
func (f *bundleFlags) addFiles(ctx context.Context, w *bundle.Writer) error {
	for _, name := range f.files {
		if err := addFile(ctx, w, name); err != nil {
			return fmt.Errorf("ijongo bundle: -file %s: %w", name, err)
		}
	}
	return nil
}

func addFile(ctx context.Context, w *bundle.Writer, name string) error {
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
	return w.AddFiles(abs, b.Main.Path, rel)
}

// addTargets adds the fuzz functions, with one binary for those of a package.
func (f *bundleFlags) addTargets(ctx context.Context, w *bundle.Writer, stderr io.Writer) error {
	all, err := f.functions(ctx)
	if err != nil {
		return fmt.Errorf("%w\nTo bundle tests for ijongo test -seeds, add -tests", err)
	}
	for i, fn := range all {
		if i > 0 && all[i-1].Package == fn.Package {
			last := w.Packages[len(w.Packages)-1].Fuzz
			last.Targets = append(last.Targets, fn.Target)
		} else if err := f.addTarget(ctx, w, fn, stderr); err != nil {
			return err
		}
	}
	return nil
}

func (f *bundleFlags) addTarget(ctx context.Context, w *bundle.Writer, fn *fuzzed, stderr io.Writer) (err error) {
	defer keepEnvironment(&err)()
	t, err := f.only(fn).target(ctx, stderr)
	if err != nil {
		return err
	}
	bin, remove, err := t.aside(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	describeBinary(t, bin)
	fuzz := &bundle.Fuzz{Targets: []string{t.name}, Simulated: t.pkg.Simulated, Built: t.info}
	if fuzz.Variables, err = t.pkg.Variables(); err != nil {
		return err
	}
	if fuzz.Sum, err = t.sourceSum(ctx); err != nil {
		return err
	}
	return w.AddTarget(&bundle.Package{ImportPath: t.pkg.ImportPath, Local: fromHere(t.pkg.Dir), Fuzz: fuzz}, t.pkg.Dir, bin)
}

// addTests builds the tests as ijongo test -seeds does, and adds them.
func (f *bundleFlags) addTests(ctx context.Context, w *bundle.Writer, stderr io.Writer) (err error) {
	s := seeding{args: &gotest.Args{Packages: f.patterns}, changed: f.changed, wall: time.Minute, date: simulator.Today()}
	if f.race {
		s.build = append(s.build, "-race")
	}
	if f.tags != "" {
		s.build = append(s.build, "-tags="+f.tags)
	}
	*w.Tests = bundle.Tests{Flags: s.build, With: f.with, Changed: f.changed}
	if err := (&testFlags{with: f.with}).useVersions(ctx, f.patterns); err != nil {
		return fmt.Errorf("ijongo bundle: %w", err)
	}
	if w.Tests.Sum, err = s.sourceSum(ctx); err != nil {
		return err
	}
	if err := f.addBaseline(ctx, w); err != nil {
		return err
	}
	scratch, err := flake.NewScratch()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	c, packages, err := s.packages(ctx, scratch)
	if err != nil {
		return err
	}
	fmt.Fprintf(stderr, "ijongo: building the tests of %s\n", plural.Of(len(packages), "package"))
	binaries, err := buildBinaries(ctx, c, packages)
	if err != nil {
		return err
	}
	for _, p := range packages { // in their order, not that of the builds
		if b := binaries[p.ImportPath]; b != nil {
			w.Tests.GOROOT = b.GOROOT
			err = errors.Join(err, w.Add(&bundle.Package{ImportPath: p.ImportPath, Local: fromHere(p.Dir)}, p.Dir, b.Path))
		}
	}
	if len(binaries) == 0 && f.changed == "" {
		return fmt.Errorf("ijongo bundle: %s: no tests", strings.Join(f.patterns, " "))
	}
	return err
}

// buildBinaries builds packages, and returns the binaries that have tests, by import path.
func buildBinaries(ctx context.Context, c *suite.Config, packages []suite.Package) (map[string]*flake.Binary, error) {
	built := make(chan []*flake.Test, len(packages))
	if _, err := c.Build(ctx, packages, built); cmp.Or(err, ctx.Err()) != nil {
		return nil, cmp.Or(err, ctx.Err())
	}
	binaries := make(map[string]*flake.Binary)
	for tests := range built {
		if len(tests) > 0 {
			binaries[tests[0].Binary.Package] = tests[0].Binary
		}
	}
	return binaries, nil
}

// addBaseline adds the known findings, and the lines of source by which they are recognized.
func (f *bundleFlags) addBaseline(ctx context.Context, w *bundle.Writer) error {
	root, err := moduleOf(ctx, []string{"."})
	if err != nil { // as in the root of a workspace
		root = "."
	}
	file := cmp.Or(f.baseline, filepath.Join(root, baselineName))
	known, err := baseline.Read(file)
	if f.baseline == "" && errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if w.Tests.Lines, err = known.Lines(root); err != nil {
		return err
	}
	return w.AddBaseline(file)
}

// fromHere returns a directory as a relative package pattern, if it can be one.
func fromHere(dir string) string {
	wd, err := os.Getwd()
	if err != nil {
		return dir
	}
	rel, err := filepath.Rel(wd, dir)
	if err != nil {
		return dir
	}
	return localPath(rel)
}

// localPath returns path so that neither a shell nor the go command searches for it.
func localPath(path string) string {
	if path = filepath.Clean(path); filepath.IsLocal(path) && path != "." {
		return "./" + path
	}
	return path
}
