package cause

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostRemovals is how often Ascribe removes moves from one run. The remaining steps may make the moves of
// another cause.
const mostRemovals = 3

// An Ascription says which cause a failing run has. It is empty if the run does not end in order.
type Ascription struct {
	Cause *Cause

	// The other fields are set if the run has none of the causes.
	Rest    *scenario.Scenario // a scenario that still fails; unless Foreign is set, it lacks the moves of the causes
	Foreign []trait.Sighting   // the run needs the moves of an accepted cause, which never reaches this code
}

// Ascribe finds which of the causes explains an input that fails with key. [Cause.Detail] must have been
// called for each cause. It makes further tests of a run that has shown enough, but only until spare ends.
func Ascribe(ctx, spare context.Context, h repro.Harness, causes []*Cause, input repro.Input, key string) (Ascription, error) {
	causes = slices.Clone(causes)
	slices.SortStableFunc(causes, func(a, b *Cause) int { return cmp.Compare(b.specificity(), a.specificity()) })
	rest, err := engine.FailureOf(h, input).Steps(ctx)
	if rest == nil {
		return Ascription{}, err
	}
	l := lab.New(ctx, h, func(o wire.Outcome) bool { return o.FailsWith(key) })
	if !engine.OfScenario(rest).Servers {
		return ascribeNodes(ctx, spare, h, l, causes, rest)
	}
	for range mostRemovals {
		r, err := census(l, rest)
		if r == nil {
			return Ascription{}, err
		}
		i := slices.IndexFunc(causes, func(c *Cause) bool { return c.fits(r) })
		if i < 0 {
			return Ascription{Rest: r.scenario}, nil
		}
		c := causes[i]
		if len(c.Moves) == 0 {
			return c.claim(l, causes, r, edit.Faultless(r.scenario))
		}
		rest = c.avoid(r)
		o := l.One(lab.Branch(rest, 0))
		if err := l.Err(); err != nil {
			return Ascription{}, err
		}
		if !l.Same(o) {
			return c.claim(l, causes, r, rest)
		}
	}
	return Ascription{Rest: rest}, nil
}

// claim ascribes to c a run that needs the moves of c, unless c is accepted and the run reaches foreign code.
func (c *Cause) claim(l *lab.Lab, causes []*Cause, r *run, rest *scenario.Scenario) (Ascription, error) {
	if !c.wary() {
		return Ascription{Cause: c}, nil
	}
	switch code, err := c.foreignIn(l, causes, r, rest); {
	case err != nil:
		return Ascription{}, err
	case len(code) > 0:
		return Ascription{Rest: r.scenario, Foreign: code}, nil
	}
	return Ascription{Cause: c}, nil
}

// specificity scores c. The higher the score, the fewer runs make the moves of c by chance.
func (c *Cause) specificity() int {
	return len(c.Moves) + len(c.Settings) + 2*count(c.Moves, func(m Move) bool { return m.When != nil })
}

// fits reports whether a run makes the moves of c at their states, and has its settings and most of
// its rare traits. A census that has changed the run so that it passes says nothing on traits.
func (c *Cause) fits(r *run) bool {
	return c.general() && !c.unlike(r) && hasSettings(r.scenario, c.Settings) && c.madeIn(r) &&
		(len(c.Traits) == 0 || r.outcome.Fault == wire.OK || most(c.Traits, r.has))
}

func (c *Cause) madeIn(r *run) bool {
	return inOrder(c.Moves, len(r.actions), func(m Move, i int) bool { return r.mayMake(m, r.actions[i]) })
}

// TakenBy reports whether a failing scenario takes the way of c. That of a cluster does if its steps wait for the states of
// c, and make its moves there, so none does if c has no states. That of nodes is run a few times.
func (c *Cause) TakenBy(l *lab.Lab, s *scenario.Scenario) bool {
	if !engine.OfScenario(s).Servers {
		r := record(l, lab.Variant{Scenario: s}, c.needsTrail())
		return r != nil && c.fitsNodes(r) && c.failsWithout(l, r) == nil
	}
	return slices.ContainsFunc(c.Moves, func(m Move) bool { return m.When != nil }) &&
		inOrder(c.Moves, len(s.Steps), func(m Move, i int) bool { return m.namedBy(s.Steps[i]) })
}

// avoid returns the scenario of a run without one move of c, the one that the fewest steps make. Steps that
// would make that move after the failure are removed too, since they would only repeat the failure. The other
// steps stay, as another cause may need them.
func (c *Cause) avoid(r *run) *scenario.Scenario {
	var rarest Move
	var fewest []int
	for i, m := range c.Moves {
		var steps []int
		for _, a := range r.actions {
			if r.mayMake(m, a) {
				steps = append(steps, a.step)
			}
		}
		if i == 0 || len(steps) < len(fewest) {
			rarest, fewest = m, steps
		}
	}
	return edit.WithoutFunc(r.scenario, func(i int, s scenario.Step) bool { return slices.Contains(fewest, i) || rarest.namedBy(s) })
}
