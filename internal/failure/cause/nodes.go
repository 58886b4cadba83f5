package cause

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/scenario/rules"
)

// This file has the rules for failures of nodes; see the package's documentation.

// nodeMove returns the move of a step of nodes, and reports whether it has one. A lost, a late and a reordered
// message, a pause and a drift all keep a node from hearing of others in time, and so stand for each other.
func nodeMove(s scenario.Step) (m Move, ok bool) {
	switch s.Verb {
	case scenario.Wait, scenario.Deliver, scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		return m, false
	case scenario.Do, scenario.Stall, scenario.Fail:
		return Move{Verb: s.Verb, Operation: s.Name}, true
	case scenario.Kill, scenario.PowerCut:
		return Move{Verb: scenario.Kill}, true
	case scenario.Duplicate, scenario.Delay, scenario.SlowDisk, scenario.FailDisk:
		return Move{Verb: s.Verb}, true
	}
	return Move{Verb: scenario.Partition, Operation: "or other delay of messages"}, true
}

func (m Move) isOf(s scenario.Step) bool {
	own, ok := nodeMove(s)
	return ok && own.Verb == m.Verb && own.Operation == m.Operation
}

func (m Move) leftOutOf(s *scenario.Scenario) *scenario.Scenario {
	return edit.WithoutFunc(s, func(_ int, step scenario.Step) bool { return m.isOf(step) })
}

// ofNodes is [Of] and [Cause.Detail] for nodes. A move is needed if no failing run of the sample lacks it.
func ofNodes(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	l.Doing = "comparing failing and passing runs"
	sample := SampleNodes(l, s)
	c := &Cause{Key: key, Scenario: s, Study: &Study{Others: sample.others}, same: l.Same, failing: sample.failing, passing: sample.Passing}
	c.Rate = lab.Rate{Hits: s.Fails, Runs: s.Seeds}
	if len(c.failing) == 0 {
		return c, l.Err()
	}
	for _, step := range s.Steps {
		m, ok := nodeMove(step)
		lacks := func(r *run) bool { return !slices.ContainsFunc(r.scenario.Steps, m.isOf) }
		isListed := slices.ContainsFunc(c.Moves, func(other Move) bool { return other.isOf(step) })
		if ok && !isListed && !slices.ContainsFunc(c.failing, lacks) && !l.Same(l.One(lab.Variant{Scenario: m.leftOutOf(s)})) {
			c.Moves = append(c.Moves, m)
		}
	}
	c.NoFault = !slices.ContainsFunc(c.Moves, func(m Move) bool { return m.Verb != scenario.Do })

	// The phases of steps mean nothing in another scenario.
	var failing []trait.Run
	for _, r := range c.failing {
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		failing = append(failing, r.Run)
	}
	c.Traits = slices.DeleteFunc(trait.ContrastNodes(failing, c.passing), func(t trait.Shared) bool { return !t.IsRare() })
	return c, l.Err()
}

func phasesOf(o wire.Outcome) trait.Phases {
	return trait.Phases{FirstStep: -1, LastStep: -1, Stalls: stalls(o)}
}

// check returns the check that the failure violates. A stall is the same whether or not nodes stay away.
func (c *Cause) check() string {
	if len(c.failing) == 0 || !stalls(c.failing[0].outcome) {
		return c.Key
	}
	return rules.CheckOf(c.failing[0].outcome)
}

// namesItsPlace reports whether the key has the code at fault, as that of a panic, a deadlock or a hang does.
func (c *Cause) namesItsPlace() bool {
	return slices.ContainsFunc([]string{string(wire.Panic) + " ", wire.NodeDeadlockCheck, wire.NodeHangCheck}, func(begin string) bool {
		return strings.HasPrefix(c.Key, begin)
	})
}

// share returns the part of the rare traits of c that satisfies f, and 1 if it has none.
func (c *Cause) share(f func(trait.Shared) bool) float64 {
	if len(c.Traits) == 0 {
		return 1
	}
	return float64(count(c.Traits, f)) / float64(len(c.Traits))
}

// isRare reports whether a trait is among the rare ones of c, in whichever phase.
func (c *Cause) isRare(t trait.Shared) bool {
	return slices.ContainsFunc(c.Traits, func(own trait.Shared) bool { return own.Kind == t.Kind && own.Name == t.Name })
}

// needsAllOf reports whether c needs every move of another cause.
func (c *Cause) needsAllOf(other *Cause) bool {
	return !slices.ContainsFunc(other.Moves, func(m Move) bool {
		return !slices.ContainsFunc(c.Moves, func(own Move) bool { return own.Verb == m.Verb && own.Operation == m.Operation })
	})
}

// compareNodes is [Compare] for nodes.
func compareNodes(a, b *Cause) Likeness {
	if len(b.failing) == 0 {
		return Undecided
	}
	hasTraits := len(a.Traits) > 0 && len(b.Traits) > 0
	overlap := 0.0 // the part of the fewer rare traits that is rare in both
	if hasTraits {
		overlap = max(a.share(b.isRare), b.share(a.isRare))
	}
	oneNeedsLess := a.needsAllOf(b) || b.needsAllOf(a)
	var alike bool
	switch {
	case a.check() != b.check():
		hasFailedBoth := a.Others[b.Key] > 0 || b.Others[a.Key] > 0
		alike = oneNeedsLess && (overlap > 0.8 || hasFailedBoth && overlap > 0.5)
	case len(a.failing) > 0 && !a.failing[0].outcome.Facts.StallsLike(b.failing[0].outcome.Facts):
		alike = overlap > 0.8
	case a.namesItsPlace():
		alike = overlap > 0 || oneNeedsLess
	case hasTraits:
		alike = overlap > 0.5
	default:
		alike = oneNeedsLess && !most(b.failing, a.unlike) && a.share(b.has) > 0.5 && b.share(a.has) > 0.5
	}
	if alike {
		return Alike
	}
	return Different
}

// fitsNodes reports whether a run of nodes makes the moves of c, and has nearly all of its rare traits.
func (c *Cause) fitsNodes(r *run) bool {
	lacksMove := slices.ContainsFunc(c.Moves, func(m Move) bool { return !slices.ContainsFunc(r.scenario.Steps, m.isOf) })
	switch {
	case lacksMove || len(c.failing) == 0 || !slices.Contains(c.Keys(), r.outcome.Key):
		return false
	case len(c.Traits) == 0:
		return !c.unlike(r)
	}
	return c.share(r.has) > 0.75
}

// ascribeNodes is [Ascribe] for nodes. A long run may also make the moves of a cause by chance, so it must not fail
// without the rarest of them.
func ascribeNodes(l *lab.Lab, causes []*Cause, s *scenario.Scenario) (Ascription, error) {
	for range mostRemovals {
		r := &run{outcome: l.One(deeds(s, wire.Outcome{})), scenario: s}
		if r.outcome.Played == nil || !l.Same(r.outcome) {
			return Ascription{}, l.Err()
		}
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		i := slices.IndexFunc(causes, func(c *Cause) bool { return c.fitsNodes(r) })
		if i < 0 {
			break
		}
		c := causes[i]
		if len(c.Moves) == 0 {
			return Ascription{Cause: c}, nil
		}
		rarest := slices.MinFunc(c.Moves, func(m, n Move) int { return count(s.Steps, m.isOf) - count(s.Steps, n.isOf) })
		s = rarest.leftOutOf(s)
		if !l.Same(l.One(deeds(s, wire.Outcome{}))) {
			return Ascription{Cause: c}, l.Err()
		}
	}
	return Ascription{Rest: s}, nil
}
