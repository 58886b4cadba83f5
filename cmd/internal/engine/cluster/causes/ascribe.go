package causes

import (
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostRemovals is how often Ascribe removes moves from one run. The remaining steps may make the moves of
// another cause.
const mostRemovals = 3

func (Finder) Ascribe(_, _ context.Context, _ repro.Harness, l *lab.Lab, known []*cause.Cause, rest *scenario.Scenario) (cause.Ascription, error) {
	causes := bySpecificity(known)
	for range mostRemovals {
		r, err := census(l, rest)
		if r == nil {
			return cause.Ascription{}, err
		}
		lost := lostBy(l, causes, r.scenario)
		if c := ordered.Find(lost, func(c *finding) bool { return c.loss.IsHabit && !c.unlike(r) }); c != nil {
			return cause.Ascription{Cause: c.Cause}, nil
		}
		c := ordered.Find(causes, func(c *finding) bool { return (c.loss == nil || slices.Contains(lost, c)) && c.fits(r) })
		if c == nil {
			return cause.Ascription{Rest: r.scenario}, l.Err()
		}
		if len(c.Moves) == 0 {
			return c.claim(l, causes, r, edit.Faultless(r.scenario))
		}
		rest = c.avoid(r)
		o := l.One(lab.Branch(rest, 0))
		if err := l.Err(); err != nil {
			return cause.Ascription{}, err
		}
		if !l.Same(o) {
			return c.claim(l, causes, r, rest)
		}
	}
	return cause.Ascription{Rest: rest}, nil
}

// claim ascribes to c a run that needs the moves of c, unless c is accepted and the run reaches foreign code.
func (c *finding) claim(l *lab.Lab, causes []*finding, r *run, rest *scenario.Scenario) (cause.Ascription, error) {
	if !c.wary() {
		return cause.Ascription{Cause: c.Cause}, nil
	}
	switch code, err := c.foreignIn(l, causes, r, rest); {
	case err != nil:
		return cause.Ascription{}, err
	case len(code) > 0:
		return cause.Ascription{Rest: r.scenario, Foreign: code}, nil
	}
	return cause.Ascription{Cause: c.Cause}, nil
}

// fits reports whether a run makes the moves of c at their states, and has its settings, its waits and most of
// its rare traits. A census that has changed the run so that it passes says nothing on waits and traits.
func (c *finding) fits(r *run) bool {
	return c.General() && !c.unlike(r) && hasSettings(r.scenario, c.Settings) && c.madeIn(r) &&
		(r.outcome.Ending == wire.OK || c.isStuckIn(r) && (len(c.Traits) == 0 || most(c.Traits, r.has)))
}

func (c *finding) madeIn(r *run) bool {
	return inOrder(c.Moves, len(r.actions), func(m cause.Move, i int) bool { return r.mayMake(m, r.actions[i]) })
}

// TakenBy reports whether s needs the lost write of c, or hangs where c does. For other causes it reports whether the steps
// of s wait for the states of c, and make its moves there. No scenario does if c has no states.
func (c *finding) TakenBy(l *lab.Lab, s *scenario.Scenario) bool {
	if c.loss != nil {
		return len(lostBy(l, []*finding{c}, s)) > 0
	}
	if c.hangs() {
		r, _ := census(l, s) // the lab keeps the error of a run, and a run without a scenario shows nothing
		return r != nil && c.isStuckIn(r)
	}
	return slices.ContainsFunc(c.Moves, func(m cause.Move) bool { return m.When != nil }) &&
		inOrder(c.Moves, len(s.Steps), func(m cause.Move, i int) bool { return namedBy(m, s.Steps[i]) })
}

// avoid returns the scenario of a run without one move of c, the one that the fewest steps make. Steps that
// would make that move after the failure are removed too, since they would only repeat the failure. The other
// steps stay, as another cause may need them.
func (c *finding) avoid(r *run) *scenario.Scenario {
	var rarest cause.Move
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
	return edit.WithoutFunc(r.scenario, func(i int, s scenario.Step) bool { return slices.Contains(fewest, i) || namedBy(rarest, s) })
}
