package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

var position = regexp.MustCompile(`\[\d+\]`)

// moveOf returns the move of a step of nodes, and reports whether it has one. A lost, a late and a reordered
// message, a pause and a drift all keep a node from hearing of others in time, and so stand for each other.
// Lies about one field count as one move, and silence is like a loss. So do the delays in one function.
func moveOf(s scenario.Step) (m cause.Move, ok bool) {
	if s.Lie.Field != "" {
		return cause.Move{Verb: scenario.Change, Operation: position.ReplaceAllString(s.Lie.Subject(), "[]")}, true
	}
	switch s.Verb {
	case scenario.Wait, scenario.Deliver, scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		return m, false
	case scenario.Do, scenario.Stall, scenario.Fail:
		return cause.Move{Verb: s.Verb, Operation: s.Name}, true
	case scenario.Kill, scenario.PowerCut:
		return cause.Move{Verb: scenario.Kill}, true
	case scenario.Delay:
		return delayAt(s.When), true
	case scenario.Duplicate, scenario.SlowDisk, scenario.FailDisk, scenario.Reset,
		scenario.Replay, scenario.Forward, scenario.Impersonate:
		return cause.Move{Verb: s.Verb}, true
	}
	return cause.Move{Verb: scenario.Partition, Operation: "or other delay of messages"}, true
}

func isMadeBy(m cause.Move, s scenario.Step) bool {
	isAnyDelay := m.Verb == scenario.Delay && m.Operation == ""
	if m.Verb == scenario.PowerCut || isAnyDelay {
		return s.Verb == m.Verb
	}
	own, ok := moveOf(s)
	return ok && own.Verb == m.Verb && own.Operation == m.Operation
}

// stepsOf returns the indexes of the steps that make a move.
func stepsOf(s *scenario.Scenario, m cause.Move) []int {
	return edit.Where(s, func(step scenario.Step) bool { return isMadeBy(m, step) })
}

const inFunction = "in " // begins the Operation of a delay in a function

// delayAt returns the move of a delay at a trigger.
func delayAt(t *scenario.Trigger) cause.Move {
	m := cause.Move{Verb: scenario.Delay}
	if t == nil {
		return m
	}
	m.Operation = "at " + t.Name
	if _, function, ok := strings.Cut(t.Name, " "+inFunction); ok && t.Kind == scenario.Code {
		m.Operation = inFunction + function
	}
	return m
}

// functionOf returns the function in which m is a delay, and reports whether it is one. A preemption there makes m too.
func functionOf(m cause.Move) (string, bool) {
	function, ok := strings.CutPrefix(m.Operation, inFunction)
	return function, ok && m.Verb == scenario.Delay
}

// hasPlace reports whether m acts at a place of its own, so that no other fault stands for it.
func hasPlace(m cause.Move) bool {
	switch m.Verb {
	case scenario.PowerCut, scenario.Fail, scenario.FailDisk, scenario.Stall, scenario.Change:
		return true
	}
	return m.Verb == scenario.Delay && m.Operation != ""
}

// areAlike reports whether two moves have the same kind and the same place.
func areAlike(m cause.Move, other cause.Move) bool {
	switch {
	case m.Verb != other.Verb:
		return false
	case m.Verb == scenario.PowerCut && !cause.SameFile(m.Operation, other.Operation), m.Verb != scenario.PowerCut && m.Operation != other.Operation:
		return false
	case m.Meets == nil || other.Meets == nil:
		return true
	case m.IsCrash(): // the ends of a window depend on the run
		return slices.ContainsFunc(m.Meets, func(call string) bool { return slices.Contains(other.Meets, call) })
	}
	return slices.Equal(m.Meets, other.Meets)
}

func (c *finding) hasMoveLike(m cause.Move) bool {
	return slices.ContainsFunc(c.Moves, func(own cause.Move) bool { return areAlike(m, own) })
}
