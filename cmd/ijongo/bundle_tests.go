package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/flake/suite"
	"github.com/ijongo/ijongo/internal/bundle"
	"github.com/ijongo/ijongo/simulator/abi"
)

// runBundled is ijongo test in a bundle.
func (f *testFlags) runBundled(ctx context.Context, fs *flag.FlagSet, a *gotest.Args, stdout, stderr io.Writer) error {
	s := &f.seeding
	seeds, err := s.wanted(fs)
	switch {
	case err != nil:
		return err
	case bundled.Tests == nil:
		return fmt.Errorf("ijongo test: the bundle %s has fuzz functions, not tests (run ijongo bundle -tests)", bundled.Dir)
	case !seeds:
		return errors.New("ijongo test: a bundle cannot measure coverage (add -ci, -seeds N or -time DURATION)")
	case s.set["baseline"] || s.gate.update:
		return errors.New("ijongo test: a baseline needs the source (update it in a checkout, and give it to ijongo bundle)")
	case s.changed != "" && s.changed != bundled.Tests.Changed:
		return notBundledWith("-changed " + s.changed)
	case len(f.with) > 0 && !slices.Equal(f.with, bundled.Tests.With):
		return notBundledWith("-with " + strings.Join(f.with, " -with "))
	}
	if _, ok := bundled.Files[bundle.Baseline]; ok {
		s.gate.file, s.gate.lines = filepath.Join(bundled.Dir, bundle.Baseline), bundled.Tests.Lines
	}
	if err := os.Setenv(abi.EnvScenarios, "1"); err != nil {
		return err
	}
	return s.run(ctx, a, stdout, stderr)
}

func notBundledWith(flag string) error {
	return fmt.Errorf("ijongo test: the bundle was not built with %s (leave it out, or make another bundle)", flag)
}

// bundledPackages returns the packages that the arguments name. It adopts the flags of their build,
// so that the commands printed with findings also work in a checkout.
func (s *seeding) bundledPackages(c *suite.Config) (packages []suite.Package, err error) {
	for _, flag := range s.build {
		if !strings.HasPrefix(flag, "-p=") && !slices.Contains(bundled.Tests.Flags, flag) {
			return nil, notBundledWith(flag)
		}
	}
	s.build, s.changed, c.GOROOT = bundled.Tests.Flags, bundled.Tests.Changed, bundled.Tests.GOROOT
	if len(bundled.Packages) == 0 { // no test is affected by the change
		return nil, nil
	}
	found, err := bundled.Match(s.args.Packages...)
	for _, p := range found {
		packages = append(packages, suite.Package{ImportPath: p.ImportPath, Dir: p.Dir, Binary: p.Path()})
	}
	return packages, err
}
