package target

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Spec is a target as a command line describes it. Its paths may be relative.
type Spec struct {
	Package string      // a directory or an import path
	Run     string      // matches the fuzz function; may be empty if there is only one
	Info    folder.Info // the settings; Open adds the package and the function

	Dir      string // the campaign directory; empty is the default
	Suffix   string // of the default directory
	Campaign string // the name of the campaign in the directory, or ""

	Mutants bool // the build has them
}

// For returns the spec of one function.
func (s Spec) For(fn Function) Spec {
	s.Package, s.Run = fn.Package.Dir, "^"+fn.Name+"$"
	return s
}

// A Target is a fuzz function with its campaign directory and settings.
type Target struct {
	Function
	Dir      string // the campaign directory, absolute
	Campaign string // the name of the campaign in it, or ""
	Info     folder.Info
	Scenario *judge.Scenario // that it is built for, or nil
	Mutants  bool            // it is built with them
	Logf     func(format string, args ...any)

	// Standalone says that afl-fuzz runs the binary without arguments, so that it has to know its function.
	// Otherwise the functions of a package share one binary.
	Standalone bool

	env     goenv.Env       // of its go commands and its processes
	bundled *bundle.Package // nil in a checkout

	isBase      bool   // its code is older than its aims, and may lack some
	ofFailure   bool   // Info has the settings of a stored failure
	validChange string // the value of Info.Changed, if it was given as a flag or has been checked
}

// Open returns the target of a spec. It builds nothing.
func (s Source) Open(ctx context.Context, spec Spec) (*Target, error) {
	fn, err := s.function(withTags(ctx, spec.Info.Tags), spec.Package, spec.Run)
	if err != nil {
		return nil, err
	}
	dir, info := cmp.Or(spec.Dir, s.defaultDir(fn)+versionSuffix(spec.Info.With)+spec.Suffix), spec.Info
	if info.Annotations = slices.Clone(info.Annotations); s.Bundle == nil {
		info.Tags = cmp.Or(info.Tags, goenv.From(ctx).Flag("tags")) // so that failures record them
	}
	paths := []*string{&dir, &info.Dictionary}
	for i := range info.Annotations {
		paths = append(paths, &info.Annotations[i])
	}
	for _, path := range paths {
		if *path == "" {
			continue
		}
		if *path, err = filepath.Abs(*path); err != nil {
			return nil, err
		}
	}
	if info.Date = ""; fn.Package.Simulated {
		info.Date = cmp.Or(spec.Info.Date, simulator.FormatDate(simulator.Today()))
	}
	t, err := s.open(ctx, fn, dir, info)
	if err != nil {
		return nil, err
	}
	if info.Changed != "" && s.Bundle == nil {
		if t.Info.Changed, err = change.Resolve(t.Context(ctx), fn.Package.Dir, info.Changed); err != nil {
			return nil, fmt.Errorf("-changed %s: %w (write a branch, tag or commit, FILE.diff or FILE.patch, or MODULE@VERSION of a dependency)", info.Changed, err)
		}
	}
	t.Campaign, t.Mutants = spec.Campaign, spec.Mutants
	t.validChange = t.Info.Changed
	t.adoptSettings()
	return t, nil
}

// function returns the fuzz function that matches run in the package that arg names.
func (s Source) function(ctx context.Context, arg, run string) (Function, error) {
	pkg, err := s.Find(ctx, arg)
	if err != nil {
		return Function{}, err
	}
	name, err := pkg.Select(run)
	return Function{pkg, name}, err
}

// open makes every target.
func (s Source) open(ctx context.Context, fn Function, dir string, info folder.Info) (*Target, error) {
	info.Target, info.Dir = fn.Name, fn.Package.Dir
	info.Package = cmp.Or(info.Package, fn.Package.ImportPath) // a campaign outlasts a renamed module
	t := &Target{Function: fn, Dir: dir, Info: info, Logf: s.Logf}
	if s.Bundle != nil {
		var err error
		t.bundled, err = s.Bundle.Owner(fn.Package.ImportPath, "", "")
		return t, err
	}
	return t, t.setEnv(ctx)
}

// setEnv derives the environment from the settings. A bundle has its own.
func (t *Target) setEnv(ctx context.Context) error {
	if t.bundled != nil {
		return nil
	}
	env := goenv.From(ctx).WithTags(t.Info.Tags)
	switch {
	case !t.Package.HasOverlay() && t.Info.Race:
		return fmt.Errorf("-race is for clusters and nodes with Goroutines, and %s has none (for other fuzz functions write GOFLAGS=-race)", t.Package.ImportPath)
	case !t.Package.HasOverlay():
	case t.Info.Race || env.Race():
		env, t.Info.Race = env.WithRace(), true // so that failures record it
	}
	ctx, err := withVersions(env.Context(ctx), t.Package.Dir, t.Info.With)
	if err != nil {
		return err
	}
	if t.env = goenv.From(ctx); t.Package.Simulated {
		t.env = buildid.ChooseCgo(ctx, t.Package.Dir, t.Package.Patterns())
	}
	return nil
}

// Listing returns the packages of which the target is built. A bundle has none.
func (t *Target) Listing(ctx context.Context) (*golist.Listing, error) {
	return buildid.List(t.Context(ctx), t.Package.Dir, nil, t.Package.Patterns())
}

func withVersions(ctx context.Context, dir string, versions []string) (context.Context, error) {
	ctx, err := module.With(ctx, dir, versions)
	if err != nil {
		return nil, fmt.Errorf("-with %w", err)
	}
	return ctx, nil
}

// Context returns a context in which go commands have the tags and versions of the target.
func (t *Target) Context(ctx context.Context) context.Context { return t.env.Context(ctx) }

// Race reports whether the target is built with the race detector.
func (t *Target) Race() bool { return t.env.Race() }

// UseVersions makes t the target of another campaign directory, which is built with these versions
// of dependencies on top of its own. Without versions it does nothing.
func (t *Target) UseVersions(ctx context.Context, versions []string) error {
	if len(versions) == 0 {
		return nil
	}
	t.Dir += versionSuffix(versions)
	t.Info.With = slices.Concat(t.Info.With, versions)
	return t.setEnv(ctx)
}

// versionSuffix distinguishes the campaign directory of other versions.
func versionSuffix(versions []string) (suffix string) {
	for _, v := range versions {
		suffix += "+" + strings.ReplaceAll(v, "/", "-")
	}
	return suffix
}

// Testdata returns the directory in which go test looks for the target's inputs, or "" if they
// do not belong there: a bundle is not written to, and go test has no other versions.
func (t *Target) Testdata() string {
	if t.bundled != nil || len(t.Info.With) > 0 {
		return ""
	}
	return judge.Inputs.Dir(t.Package.Dir, t.Name)
}
