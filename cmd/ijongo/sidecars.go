package main

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/sidecar"
	"github.com/ijongo/ijongo/rewrite"
)

// A harness is a package with the sidecars that fuzz would use for it.
type harness struct {
	*build.Package
	sidecars []string
}

// A selection is the packages that a command has been given.
type selection struct {
	harnesses []harness
	others    []*build.Package // without sidecars
}

// selectPackages finds the sidecars beside the packages of c, unless c names its own.
func selectPackages(ctx context.Context, c rewrite.Config) (s selection, err error) {
	if c.Sidecars != nil {
		return s, nil
	}
	packages, err := build.List(ctx, c.Patterns...)
	if err != nil {
		return s, err
	}
	for _, p := range packages {
		var names []string
		if p.InMainModule() {
			if names, err = sidecar.In(p.Dir); err != nil {
				return s, err
			}
		}
		if names == nil {
			s.others = append(s.others, p)
			continue
		}
		if err := p.Scan(); err != nil {
			return s, err
		}
		s.harnesses = append(s.harnesses, harness{p, names})
	}
	return s, nil
}

// withSidecars returns c with the sidecars of harnesses, and with what those
// may annotate in a build of fuzz: imports of the tests, and cluster programs.
func withSidecars(c rewrite.Config, harnesses ...harness) rewrite.Config {
	for _, h := range harnesses {
		c.Sidecars = slices.Concat(c.Sidecars, h.sidecars)
		c.Patterns = slices.Concat(c.Patterns, h.OwnPrograms())
		c.Programs = slices.Concat(c.Programs, h.RequiredPrograms())
		c.TestImports = true
	}
	return c
}

// newPlan plans a copy with the default sidecars.
func newPlan(ctx context.Context, c rewrite.Config) (*rewrite.Plan, error) {
	s, listErr := selectPackages(ctx, c)
	p, err := rewrite.NewPlan(ctx, withSidecars(c, s.harnesses...))
	return p, cmp.Or(err, listErr) // for a bad pattern NewPlan has the better message
}
