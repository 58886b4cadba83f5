package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// moveOf returns the move of a step, at any time.
func moveOf(s scenario.Step) cause.Move {
	m := cause.Move{Verb: s.Verb}
	switch s.Verb {
	case scenario.Do:
		m.Operation = s.Name
	case scenario.Jitter: // shrinking turns it into slow packets, which must not change the cause
		m.Verb = scenario.Slow
	}
	return m
}

// joinLate makes one move of the late packets that follow each other. Their number differs between the scenarios of
// one bug, and a single step with jitter makes them all.
func joinLate(s *scenario.Scenario, moves []cause.Move) (joined []cause.Move) {
	for _, m := range moves {
		last := len(joined) - 1
		isPacket := s.Steps[m.Need.Step].Packet > 0 && m.When == nil
		if isPacket && last >= 0 && joined[last].Verb == scenario.Slow {
			joined[last].Timed = joined[last].Timed || m.Timed
			continue
		}
		joined = append(joined, m)
	}
	return joined
}

// families maps a verb to the verb that represents its group. The verbs of a group stand for each other.
var families = map[scenario.Verb]scenario.Verb{
	scenario.Block: scenario.Partition, scenario.Drop: scenario.Partition,
	scenario.FillDisk: scenario.FailDisk, scenario.FillBlocks: scenario.FailDisk,
}

func familyOf(v scenario.Verb) scenario.Verb {
	if first, ok := families[v]; ok {
		return first
	}
	return v
}

// madeBy reports whether another move does what m does, at whatever time.
func madeBy(m cause.Move, other cause.Move) bool {
	return familyOf(m.Verb) == familyOf(other.Verb) && m.Operation == other.Operation || m.Verb == scenario.Kill && other.IsCrash()
}

// namedBy reports whether a step makes m in any run in which it acts.
func namedBy(m cause.Move, s scenario.Step) bool {
	return madeBy(m, moveOf(s)) && (m.When == nil || awaitedBy(m, s))
}

// reaction is how long after its trigger a step without a delay acts at most.
const reaction = 250 * time.Microsecond

// isInTime reports whether an action still counts as at the state of m if it comes the given time after that
// state.
func isInTime(m cause.Move, after time.Duration) bool {
	return after >= max(0, m.Delay-m.Within) && after <= m.Delay+m.Within+reaction
}

// awaitedBy reports whether a step waits for the state of m, and acts in time. The statements of
// one function are one state.
func awaitedBy(m cause.Move, s scenario.Step) bool {
	if !edit.Triggered(s) || s.When.Kind != m.When.Kind || !isInTime(m, s.Delay) {
		return false
	}
	switch t := s.When; t.Kind {
	case scenario.Func:
		return t.Name == m.When.Name
	case scenario.Syscall:
		return t.Name == m.When.Name && scenario.MatchCallers(m.When.Value, t.Value)
	default:
		return namesState(m, t.Name, t.Value)
	}
}

// namesState reports whether m waits for the annotation with the given name and value. The trigger of m may leave
// out the group and the value.
func namesState(m cause.Move, name, value string) bool {
	t := m.When
	return (name == t.Name || strings.HasSuffix(name, "."+t.Name)) && (t.Value == "" || t.Value == value)
}

// visitedIn reports whether a record of a census is a visit of the state of m, or says that its
// further visits are left out.
func visitedIn(m cause.Move, r wire.Record) bool {
	switch t := m.When; t.Kind {
	case scenario.Func:
		return (r.Kind == wire.Reached || r.Kind == wire.LastSite) && r.Name == t.Name
	case scenario.Syscall:
		return (r.Kind == wire.Called || r.Kind == wire.LastCall || r.Kind == wire.Capped) && r.Name == t.Name &&
			(t.Value == "") == (r.Text == "") && scenario.MatchCallers(t.Value, r.Text)
	default:
		return (r.Kind == wire.Changed || r.Kind == wire.Capped || r.Kind == wire.Visited && !t.Becomes) && namesState(m, r.Name, r.Text)
	}
}

// inOrder reports whether each move is made by a different one of n candidates, in the order of the moves.
func inOrder(moves []cause.Move, n int, makes func(m cause.Move, candidate int) bool) bool {
	next := 0
	for _, m := range moves {
		for next < n && !makes(m, next) {
			next++
		}
		next++
		if next > n {
			return false
		}
	}
	return true
}
