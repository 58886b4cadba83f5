package cause

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has the rules for failures of nodes; see the package's documentation.

var position = regexp.MustCompile(`\[\d+\]`)

// nodeMove returns the move of a step of nodes, and reports whether it has one. A lost, a late and a reordered
// message, a pause and a drift all keep a node from hearing of others in time, and so stand for each other.
// Lies about one field count as one move, and silence is like a loss. So do the delays in one function.
func nodeMove(s scenario.Step) (m Move, ok bool) {
	if s.Lie.Field != "" {
		return Move{Verb: scenario.Change, Operation: position.ReplaceAllString(s.Lie.Subject(), "[]")}, true
	}
	switch s.Verb {
	case scenario.Wait, scenario.Deliver, scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		return m, false
	case scenario.Do, scenario.Stall, scenario.Fail:
		return Move{Verb: s.Verb, Operation: s.Name}, true
	case scenario.Kill, scenario.PowerCut:
		return Move{Verb: scenario.Kill}, true
	case scenario.Delay:
		return delayAt(s.When), true
	case scenario.Duplicate, scenario.SlowDisk, scenario.FailDisk, scenario.Reset,
		scenario.Replay, scenario.Forward, scenario.Impersonate:
		return Move{Verb: s.Verb}, true
	}
	return Move{Verb: scenario.Partition, Operation: "or other delay of messages"}, true
}

func (m Move) isOf(s scenario.Step) bool {
	isAnyDelay := m.Verb == scenario.Delay && m.Operation == ""
	if m.Verb == scenario.PowerCut || isAnyDelay {
		return s.Verb == m.Verb
	}
	own, ok := nodeMove(s)
	return ok && own.Verb == m.Verb && own.Operation == m.Operation
}

// detail has nothing to add to what the method of has measured.
func (ofNodes) detail(*lab.Lab, *Cause) error { return nil }

// of varies the scenario at random. A move is needed if no failing run of the sample lacks it.
func (ofNodes) of(l *lab.Lab, s *scenario.Scenario, key string, _ int) (*Cause, error) {
	l.Doing = "comparing failing and passing runs"
	sample := SampleNodes(l, s)
	c := &Cause{Key: key, Scenario: s, Study: new(Study), same: l.Same, failing: sample.failing, passing: sample.Passing, edges: map[trait.Trait]bool{}}
	c.Rate = lab.Rate{Hits: s.Fails, Runs: s.Seeds}
	if len(c.failing) == 0 {
		return c, l.Err()
	}

	// The phases of steps mean nothing in another scenario.
	var failing []trait.Run
	for _, r := range c.failing {
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		failing = append(failing, r.Run)
	}
	c.Traits = slices.DeleteFunc(trait.ContrastNodes(failing, c.passing), trait.Shared.Common)
	for _, r := range slices.Concat(failing, c.passing) {
		c.allowEdges(r)
	}

	for _, step := range s.Steps {
		m, ok := nodeMove(step)
		lacks := func(r *run) bool { return !slices.ContainsFunc(r.scenario.Steps, m.isOf) }
		isListed := slices.ContainsFunc(c.Moves, func(other Move) bool { return other.isOf(step) })
		if ok && !isListed && !slices.ContainsFunc(c.failing, lacks) && !l.Fails(edit.Without(s, edit.Where(s, m.isOf)...)) {
			c.Moves = append(c.Moves, m)
		}
	}
	c.findPlaces(l)
	c.findWaits(sample.usualWaits)
	c.forgetWays()
	c.NoFault = len(c.faults()) == 0
	return c, l.Err()
}

func phasesOf(o wire.Outcome) trait.Phases {
	return trait.Phases{FirstStep: -1, LastStep: -1, Stalls: stalls(o)}
}

// namesItsPlace reports whether the key has the code at fault, as that of a panic, a deadlock, a hang or a leak does.
func (c *Cause) namesItsPlace() bool {
	return slices.ContainsFunc([]string{string(wire.Panic) + " ", wire.NodeDeadlockCheck, wire.NodeHangCheck, wire.StoppedCheck}, func(begin string) bool {
		return strings.HasPrefix(c.Key, begin)
	})
}

// isPlaced reports whether c has a place in the code. Many operations may lead there, so they do not count.
func (c *Cause) isPlaced() bool { return c.namesItsPlace() || c.loss != nil || len(c.waits) > 0 }

// isOnlyItsPlace reports whether the place of c is the bug, whatever leads there: writes that are hardly ever synced,
// or goroutines that are leaked without any fault.
func (c *Cause) isOnlyItsPlace() bool {
	return c.loss != nil && c.loss.isHabit || c.leaks() && len(c.faults()) == 0
}

// forgetWays removes the rare traits in the callers of the places of c, which differ from operation to operation. So do
// the traits of its waits, which are whole stacks.
func (c *Cause) forgetWays() {
	var way []wire.Frame
	if c.loss != nil {
		way = c.loss.place.callersIn(c.loss.stack)
	}
	for _, w := range c.waits {
		way = append(way, w.place.callersIn(w.stack)...)
	}
	way = trait.Shorten(way)
	c.Traits = slices.DeleteFunc(c.Traits, func(t trait.Shared) bool {
		return t.IsIn(way) || t.Kind == trait.Wait && len(c.waits) > 0
	})
}

// faults returns the moves of c without its operations.
func (c *Cause) faults() []Move {
	return ordered.Filter(c.Moves, func(m Move) bool { return m.Verb != scenario.Do })
}

func (c *Cause) hasMove(v scenario.Verb) bool {
	return slices.ContainsFunc(c.Moves, func(m Move) bool { return m.Verb == v })
}

// telling returns the moves that tell c from other causes.
func (c *Cause) telling() []Move {
	if c.isPlaced() {
		return c.faults()
	}
	return c.Moves
}

// hasBranches reports whether the failing runs of c take some rare edge.
func (c *Cause) hasBranches() bool {
	return slices.ContainsFunc(c.Traits, func(t trait.Shared) bool { return t.Kind == trait.Site })
}

// hasFewTraits reports whether c has so few rare traits that another bug may well have them all.
func (c *Cause) hasFewTraits() bool { return len(c.Traits) < 8 }
