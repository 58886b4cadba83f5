package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Accept notes which code is usual for the bug.
func (c *finding) Accept() {
	c.usual = map[trait.Trait]bool{}
	for _, r := range c.failing {
		c.allow(r.whole)
	}
	for _, r := range c.passing {
		c.allow(r)
	}
}

// allow records the traits of a run as usual for c, so that they are no sign of another bug.
func (c *finding) allow(r trait.Run) {
	for t := range r.Traits {
		c.usual[trait.Trait{Kind: t.Kind, Name: t.Name}] = true
	}
}

// wary reports whether c is accepted, and needs no move at a state. Most bugs of a store need a kill, so
// the moves of such a cause say little about a run that makes them.
func (c *finding) wary() bool {
	return c.usual != nil && !slices.ContainsFunc(c.Moves, func(m cause.Move) bool { return m.When != nil })
}

// unusual removes from code the sightings that are usual for one of the causes.
func unusual(causes []*finding, code []trait.Sighting) []trait.Sighting {
	return slices.DeleteFunc(code, func(s trait.Sighting) bool {
		return slices.ContainsFunc(causes, func(c *finding) bool { return c.usual[s.Trait] })
	})
}

// confirmingSeeds is how many other seeds of a scenario are run to see whether some code always comes with
// its failure.
const confirmingSeeds = 6

// foreignIn returns the code that comes with the failure of r, but that no run of the accepted causes and no
// passing run has reached. rest is the scenario of r without the moves that c needs.
func (c *finding) foreignIn(l *lab.Lab, causes []*finding, r *run, rest *scenario.Scenario) ([]trait.Sighting, error) {
	code := unusual(causes, r.whole.Code())
	for n := -1; n < confirmingSeeds && len(code) > 0; n++ {
		s := rest
		if n >= 0 {
			s = lab.Rating.Of(r.scenario, n)
		}
		switch other, err := census(l, s); {
		case err != nil:
			return nil, err
		case other == nil:
		case other.outcome.Ending == wire.OK:
			c.allow(other.whole)
			code = unusual(causes, code)
		case other.outcome.FailsWith(r.outcome.Key): // it fails without the rest of the code
			code = slices.DeleteFunc(code, func(s trait.Sighting) bool { return !other.ran(s) })
		}
	}
	return code, nil
}

// Foreign returns the code that all failing runs of c have reached, that none of its passing runs has, and
// that is not usual for the accepted cause. It returns nil if that cause is not accepted or needs a move at a
// state, or if c has too few failing runs.
func (c *finding) Foreign(other *cause.Cause) []trait.Sighting {
	accepted := own(other)
	if !accepted.wary() || len(c.failing) < leastRuns {
		return nil
	}
	return slices.DeleteFunc(unusual([]*finding{accepted}, c.failing[0].whole.Code()), func(s trait.Sighting) bool {
		return slices.ContainsFunc(c.failing, func(r *run) bool { return !r.ran(s) }) ||
			slices.ContainsFunc(c.passing, s.In)
	})
}

// Reaches reports whether the run of a scenario reaches the given code.
func (Finder) Reaches(l *lab.Lab, s *scenario.Scenario, code trait.Sighting) (bool, error) {
	r, err := census(l, s)
	return r != nil && r.ran(code), err
}

func (r *run) ran(s trait.Sighting) bool { return s.In(r.whole) }
