package target

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/rewrite/module"
)

// TestContext returns a context in which the packages that patterns name are built with the tags
// and versions of info. A bundle of tests only checks that it was built with its change and versions.
func (s Source) TestContext(ctx context.Context, patterns []string, info folder.Info) (context.Context, error) {
	switch {
	case s.Bundle == nil:
	case info.Changed != "" && info.Changed != s.Bundle.Tests.Changed:
		return nil, notBundledWith("-changed " + info.Changed)
	case len(info.With) > 0 && !slices.Equal(info.With, s.Bundle.Tests.With):
		return nil, notBundledWith("-with " + strings.Join(info.With, " -with "))
	default:
		return ctx, nil
	}
	if ctx = withTags(ctx, info.Tags); len(info.With) == 0 {
		return ctx, nil
	}
	dir, err := anchor(ctx, patterns)
	if err != nil {
		return nil, err
	}
	return withVersions(ctx, dir, info.With)
}

// Tests returns the packages of c, and completes c so that it builds them for the simulator. It
// adopts the flags and the change with which a bundle was built.
func (s Source) Tests(ctx context.Context, c *suite.Config) (packages []suite.Package, err error) {
	if s.Bundle == nil {
		if err := goenv.From(ctx).RefuseOtherFiles(); err != nil {
			return nil, err
		}
		if c.Overlay, c.Env, err = simulator.Prepare(ctx, "."); err != nil {
			return nil, err
		}
		return c.Packages(ctx)
	}
	built := s.Bundle.Tests
	for _, flag := range c.Flags {
		if !strings.HasPrefix(flag, "-p=") && !slices.Contains(built.Flags, flag) {
			return nil, fmt.Errorf("ijongo test: %w", notBundledWith(flag))
		}
	}
	c.Flags, c.Changed, c.GOROOT = built.Flags, built.Changed, built.GOROOT
	if len(s.Bundle.Packages) == 0 { // no test is affected by the change
		return nil, nil
	}
	found, err := s.Bundle.Match(c.Patterns...)
	for _, p := range found {
		packages = append(packages, suite.Package{ImportPath: p.ImportPath, Dir: p.Dir, Binary: p.Path(), Clusters: p.Clusters})
	}
	return packages, err
}

func notBundledWith(flag string) error {
	return fmt.Errorf("the bundle was not built with %s (leave it out, or make another bundle)", flag)
}

// TestSum names the code of tests that are built with flags of the go command.
func (s Source) TestSum(ctx context.Context, flags, patterns []string) (string, error) {
	if s.Bundle != nil {
		return s.Bundle.Tests.Sum, nil
	}
	return buildid.Sum(ctx, ".", flags, patterns, nil)
}

// Baseline returns the default file of known findings, which need not exist. That of a bundle is
// "" if there is none, and comes with the lines of source that it quotes.
func (s Source) Baseline(ctx context.Context) (file string, lines map[string][]string) {
	if s.Bundle == nil {
		return filepath.Join(ownRoot(ctx), bundle.Baseline), nil
	}
	if _, ok := s.Bundle.Files[bundle.Baseline]; !ok {
		return "", nil
	}
	return filepath.Join(s.Bundle.Dir, bundle.Baseline), s.Bundle.Tests.Lines
}

// BuildTests builds packages, and returns the binaries that have tests, by import path.
func BuildTests(ctx context.Context, c *suite.Config, packages []suite.Package) (map[string]*flake.Binary, error) {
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

// ModuleRoot returns the root of the module of the packages that patterns name.
func ModuleRoot(ctx context.Context, patterns []string) (string, error) {
	dir, err := anchor(ctx, patterns)
	if err != nil {
		return "", err
	}
	b, err := module.Find(ctx, dir)
	if err != nil {
		return "", err
	}
	return b.Main.Dir, nil
}

// ownRoot returns the root of the module around the current directory.
func ownRoot(ctx context.Context) string {
	root, err := ModuleRoot(ctx, []string{"."})
	if err != nil { // as in the root of a workspace
		return "."
	}
	return root
}

// anchor returns a directory in the module of the packages that patterns name.
func anchor(ctx context.Context, patterns []string) (dir string, err error) {
	if dir, err = os.Getwd(); err == nil {
		dir, _, err = module.Anchor(ctx, dir, patterns)
	}
	return dir, err
}
