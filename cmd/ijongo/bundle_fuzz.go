package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/bundle"
	"github.com/ijongo/ijongo/internal/results"
)

// bundled is the bundle that this command is part of, or nil. Commands then take packages and
// binaries from it, and never call the go command.
var bundled *bundle.Bundle

func openOwnBundle() (err error) {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return nil // a command that cannot find itself has nothing beside it
	}
	if bundled, err = bundle.Open(filepath.Dir(program)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// bundledTargets returns the bundled packages that patterns name.
func bundledTargets(patterns ...string) (list []*build.Package, err error) {
	if bundled.Tests != nil {
		return nil, fmt.Errorf("the bundle %s has tests, not fuzz functions (run ijongo bundle without -tests)", bundled.Dir)
	}
	found, err := bundled.Match(patterns...)
	for _, p := range found {
		list = append(list, p.Source())
	}
	return list, err
}

// findPackage is like [build.Find], but knows of bundles.
func findPackage(ctx context.Context, arg string) (*build.Package, error) {
	if bundled == nil {
		return build.Find(ctx, arg)
	}
	found, err := bundledTargets(arg)
	if err != nil {
		return nil, err
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("%s: %d packages in the bundle (name one, such as %s)", arg, len(found), found[0].ImportPath)
	}
	return found[0], nil
}

// ownPackages returns the user's packages that patterns name, with their fuzz functions.
func ownPackages(ctx context.Context, patterns []string) ([]*build.Package, error) {
	if bundled != nil {
		return bundledTargets(patterns...)
	}
	packages, err := build.List(ctx, patterns...)
	for i := 0; err == nil && i < len(packages); i++ {
		if packages[i].InMainModule() {
			err = packages[i].Scan()
		}
	}
	return packages, err
}

// packageOf finds the package of a stored input. Its directory may be one of another machine; its
// import path and the fuzz function may be unknown.
func packageOf(ctx context.Context, dir, importPath, target string) (*build.Package, error) {
	if bundled != nil {
		p, err := bundled.Owner(importPath, dir, target)
		if err != nil {
			return nil, err
		}
		return p.Source(), nil
	}
	pkg, err := build.Find(ctx, dir)
	if err != nil && importPath != "" {
		if tests, _ := filepath.Glob(filepath.Join(globQuote(dir), "*_test.go")); len(tests) == 0 { // the pattern is well-formed
			if here, failed := build.Find(ctx, importPath); failed == nil {
				return here, nil
			}
		}
	}
	return pkg, err
}

// defaultDir returns the campaign directory of a fuzz function. A bundle may be shared or
// read-only, so its campaigns are below the current directory.
func defaultDir(pkg *build.Package, name string) string {
	if bundled == nil {
		return filepath.Join(pkg.Dir, results.Home, name)
	}
	dir := filepath.Join(results.Home, name)
	if _, err := bundled.Owner("", "", name); err != nil { // several packages have one of that name
		dir = filepath.Join(results.Home, filepath.FromSlash(pkg.ImportPath), name)
	}
	if abs, err := filepath.Abs(dir); err == nil {
		return abs
	}
	return dir
}

// buildSettings are the fields of a campaign that are compiled in, with their flags.
var buildSettings = []struct {
	flag  string
	field func(*campaign.Info) any
	code  bool // it changes the code under test, not only its instrumentation
}{
	{"-with", func(i *campaign.Info) any { return &i.With }, true},
	{"-tags", func(i *campaign.Info) any { return &i.Tags }, true},
	{"-annotations", func(i *campaign.Info) any { return &i.Annotations }, false},
	{"-instrument", func(i *campaign.Info) any { return &i.Instrument }, false},
	{"-skip", func(i *campaign.Info) any { return &i.Skip }, false},
	{"-dict", func(i *campaign.Info) any { return &i.Dictionary }, false},
	{"-changed", func(i *campaign.Info) any { return &i.Changed }, false},
	{"-aim", func(i *campaign.Info) any { return &i.Aims }, false},
}

// inBundle returns the package of a target, and the settings with which it was built.
func (t *target) inBundle() (*bundle.Package, campaign.Info) {
	p := bundled.Packages[slices.IndexFunc(bundled.Packages, func(p *bundle.Package) bool { return p.ImportPath == t.pkg.ImportPath })]
	return p, p.Fuzz.Built.Moved(p.Dir)
}

// adoptSettings gives a new campaign those settings of the bundle that no flag has set.
func (t *target) adoptSettings() {
	if bundled == nil {
		return
	}
	_, built := t.inBundle()
	for _, s := range buildSettings {
		if own := reflect.ValueOf(s.field(&t.info)).Elem(); own.Len() == 0 {
			own.Set(reflect.ValueOf(s.field(&built)).Elem())
		}
	}
}

// bundledBinary returns the bundle's binary, if that is the one that would be built for t.
func (t *target) bundledBinary() (*build.Binary, error) {
	p, built := t.inBundle()
	for _, s := range buildSettings {
		want, have := reflect.ValueOf(s.field(&t.info)).Elem(), reflect.ValueOf(s.field(&built)).Elem()
		switch {
		case want.Len() == 0 && (have.Len() == 0 || !s.code && t.scenario != nil): // a scenario asks for all that it needs
		case !reflect.DeepEqual(want.Interface(), have.Interface()):
			return nil, fmt.Errorf("%s needs a build %s, but the bundle was made %s (make another bundle, or use a checkout)", t.name, withValue(s.flag, want), withValue(s.flag, have))
		}
	}
	b, err := p.Binary()
	if err != nil || t.scenario == nil {
		return b, err
	}
	for _, place := range t.scenario.places() {
		if b.Manifest.StandIns == nil || place.Value != "" { // with stand-ins, functions report their entries
			return nil, t.scenario.errorf(place.Pos, "waiting for a place in a function takes a build, which a bundle cannot do (replay it in a checkout)")
		}
	}
	return b, nil
}

func withValue(flag string, v reflect.Value) string {
	if v.Len() == 0 {
		return "without " + flag
	}
	return fmt.Sprint("with ", flag, " ", v)
}

// variables returns the names of those that the harness reads.
func (t *target) variables() ([]string, error) {
	if bundled == nil {
		return t.pkg.Variables()
	}
	p, _ := t.inBundle()
	return p.Fuzz.Variables, nil
}
