package target

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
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
			if names, err = buildid.Sidecars(p.Dir); err != nil {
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

// NewPlan plans a copy with the default sidecars.
func NewPlan(ctx context.Context, c rewrite.Config) (*rewrite.Plan, error) {
	s, listErr := selectPackages(ctx, c)
	p, err := rewrite.NewPlan(ctx, withSidecars(c, s.harnesses...))
	return p, cmp.Or(err, listErr) // for a bad pattern NewPlan has the better message
}

// Programs returns the programs of those harnesses among the packages of c that have sidecars, or
// of all if c names sidecars. The sidecars may annotate what only a program imports.
func Programs(ctx context.Context, c rewrite.Config) (programs []string) {
	packages, _ := build.List(ctx, c.Patterns...) // the build has the better message
	for _, p := range packages {
		beside, _ := buildid.Sidecars(p.Dir)
		if p.InMainModule() && len(c.Sidecars)+len(beside) > 0 && p.Scan() == nil {
			programs = append(programs, p.RequiredPrograms()...)
		}
	}
	return programs
}

// Vet plans the copies that fuzz would make of the packages, also in the harness modules below them,
// and returns the faults of their annotations.
func (s Source) Vet(ctx context.Context, c rewrite.Config) error {
	configs, err := s.perModule(ctx, c)
	if err != nil {
		return err
	}
	var builds []rewrite.Config
	var listErr error
	for _, c := range configs {
		selected, err := selectPackages(ctx, c)
		builds, listErr = append(builds, selected.builds(c)...), cmp.Or(listErr, err)
	}
	return cmp.Or(vet(ctx, builds), listErr)
}

// perModule splits c into one configuration for each module that its patterns reach.
func (s Source) perModule(ctx context.Context, c rewrite.Config) (list []rewrite.Config, err error) {
	if len(c.Sidecars)+len(c.Modules)+len(c.Skip) > 0 { // these must match in every build
		c.Patterns, err = s.OneModule(ctx, c.Patterns)
		return []rewrite.Config{c}, err
	}
	selected, err := s.Select(ctx, c.Patterns)
	if err != nil {
		return nil, err
	}
	if c.Patterns = selected.Own; len(c.Patterns) > 0 {
		list = append(list, c)
	}
	for _, m := range selected.Modules {
		for _, dir := range m.Harnesses { // a plan reads only the test files that have annotations
			if err := checkTypes(ctx, dir); err != nil {
				return nil, err
			}
		}
		c.Dir, c.Patterns = m.Dir, []string{m.Pattern()}
		list = append(list, c)
	}
	return list, nil
}

// vet returns the faults of some builds, each once.
func vet(ctx context.Context, builds []rewrite.Config) error {
	var faults annot.Errors
	seen := map[annot.Error]bool{}
	for _, c := range builds {
		p, err := rewrite.NewPlan(ctx, c)
		if err != nil {
			return err
		}
		for _, e := range p.Faults {
			if !seen[*e] {
				faults = append(faults, e)
			}
		}
		for _, e := range p.Faults {
			seen[*e] = true
		}
	}
	if len(faults) > 0 {
		return faults
	}
	return nil
}

// builds splits c so that each harness is checked with its own sidecars, as
// fuzz builds it: two of them may declare the same group in one package.
func (s selection) builds(c rewrite.Config) (list []rewrite.Config) {
	if len(s.harnesses) < 2 || len(c.Modules)+len(c.Skip) > 0 { // those two must match in every build
		return []rewrite.Config{withSidecars(c, s.harnesses...)}
	}
	for _, h := range s.harnesses {
		one := c
		one.Dir, one.Patterns = h.Dir, []string{"."}
		list = append(list, withSidecars(one, h))
	}
	c.Patterns = nil
	for _, p := range s.others {
		c.Patterns = append(c.Patterns, p.ImportPath)
	}
	if c.Patterns != nil {
		list = append(list, c)
	}
	return list
}
