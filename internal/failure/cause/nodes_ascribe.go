package cause

import (
	"context"
	"errors"
	"slices"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// fitsNodes reports whether a run of nodes makes the moves of c, and has nearly all of its rare traits.
func (c *Cause) fitsNodes(r *run) bool {
	moves := c.Moves
	if c.namesItsPlace() { // many operations lead to the same code
		moves = c.faults()
	}
	lacksMove := slices.ContainsFunc(moves, func(m Move) bool { return !slices.ContainsFunc(r.scenario.Steps, m.isOf) })
	switch {
	case lacksMove || len(c.failing) == 0 || !slices.Contains(c.Keys(), r.outcome.Key):
		return false
	case len(c.Traits) == 0:
		return !c.unlike(r)
	}
	return c.share(r.has) > mostTraits
}

// isForeign reports whether a run takes an edge that no run of the sample of c has taken. Most runs of a large library
// do, so it counts only if c has no trait or place to be known by.
func (c *Cause) isForeign(r *run) bool {
	if len(c.Traits) > 0 || c.namesItsPlace() {
		return false
	}
	for t := range r.Traits {
		if t.Kind != trait.Site || t.Phase != trait.Always {
			continue
		}
		has := func(other trait.Run) bool { _, ok := other.Traits[t]; return ok }
		isUsual := slices.ContainsFunc(c.passing, has) || slices.ContainsFunc(c.failing, func(f *run) bool { return has(f.Run) })
		if !isUsual {
			return true
		}
	}
	return false
}

// The first runs that seem to have a cause are shrunk before they count as that, and later one in so many. The shrinking
// ends after some runs.
const (
	shrunkOneIn   = 8
	ascribingRuns = 100
)

// ascribeNodes is [Ascribe] for nodes. A long run makes the moves of a cause and has its traits by chance, so it must
// not fail without the rarest of those moves. That test can go wrong by luck, which only shrinking rules out.
func ascribeNodes(ctx context.Context, h repro.Harness, l *lab.Lab, causes []*Cause, s *scenario.Scenario) (Ascription, error) {
	isShrunk := false
	for range mostRemovals {
		r := &run{outcome: l.One(deeds(s, wire.Outcome{})), scenario: s}
		if r.outcome.Played == nil || !l.Same(r.outcome) {
			return Ascription{}, l.Err()
		}
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		i := slices.IndexFunc(causes, func(c *Cause) bool { return c.fitsNodes(r) && !(isShrunk && c.isForeign(r)) })
		if i < 0 {
			break
		}
		c := causes[i]
		if rest := c.withoutRarest(s); rest != nil && l.Same(l.One(lab.Variant{Scenario: rest})) {
			s = rest
			continue
		}
		if c.lostFile != "" && !l.Same(l.One(lab.Variant{Scenario: losingOnly(s, c.lostFile)})) {
			causes = slices.Delete(causes, i, i+1)
			continue
		}
		c.ascribed++
		isDue := c.ascribed <= shrunkOneIn || c.ascribed%shrunkOneIn == 0
		isPlain := c.namesItsPlace() && len(c.faults()) == 0 // every failure at that place is like it
		if isShrunk || !isDue || isPlain || l.Err() != nil {
			return Ascription{Cause: c}, l.Err()
		}
		var err error
		if s, err = shrinkBriefly(ctx, h, l, s); err != nil {
			return Ascription{}, err
		}
		c.ascribed--
		isShrunk = true
	}
	return Ascription{Rest: s}, nil
}

// withoutRarest returns a scenario without the move of c that it makes least often, or nil if c needs no fault. A run
// without its operations would pass with any bug.
func (c *Cause) withoutRarest(s *scenario.Scenario) *scenario.Scenario {
	faults := c.faults()
	if len(faults) == 0 {
		return nil
	}
	return slices.MinFunc(faults, func(m, n Move) int { return count(s.Steps, m.isOf) - count(s.Steps, n.isOf) }).leftOutOf(s)
}

// shrinkBriefly returns the shortest scenario with the failure of s that ascribingRuns runs find.
func shrinkBriefly(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario) (*scenario.Scenario, error) {
	limited, stop := context.WithCancel(ctx)
	defer stop()
	defer l.SetBudget(ctx)
	last := l.Runs + ascribingRuns
	smaller, err := repro.ShrinkNodes(limited, h, l, s.Clone(), repro.Goal{Lanes: 1, Status: func(status repro.Status) {
		if status.Runs >= last {
			stop()
		}
	}})
	if errors.Is(err, context.Canceled) {
		err = ctx.Err()
	}
	return smaller.Scenario, err
}
