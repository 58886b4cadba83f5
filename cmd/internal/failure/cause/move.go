package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Move is an action that a failure needs, on whichever machine and for however long.
type Move struct {
	Verb      scenario.Verb
	Operation string            // the operation, if Verb is scenario.Do
	When      *scenario.Trigger // nil if the time does not matter; it names no machine and no count
	Delay     time.Duration     // from the state to the action
	Within    time.Duration     // how much the delay may differ

	need Need

	// meets has the kinds of message that a fault of nodes has to meet, or the calls before which a crash has to come.
	// It is nil if they do not matter, or are not known.
	meets []string

	// timed marks a move without a state that leads to the failure only at some times, or with few seeds.
	// That a run has a step of the same kind is then no sign that the run makes this move.
	timed bool
}

// String returns the move in words: "kill when role becomes Leader".
func (m Move) String() string {
	text := strings.TrimSpace(m.Verb.String() + " " + m.Operation)
	if m.When != nil {
		text += " when " + m.When.String()
	} else if m.timed {
		text += atTimes
	}
	return text
}

// moveOf returns the move of a step, at any time.
func moveOf(s scenario.Step) Move {
	m := Move{Verb: s.Verb}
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
func joinLate(s *scenario.Scenario, moves []Move) (joined []Move) {
	for _, m := range moves {
		last := len(joined) - 1
		isPacket := s.Steps[m.need.Step].Packet > 0 && m.When == nil
		if isPacket && last >= 0 && joined[last].Verb == scenario.Slow {
			joined[last].timed = joined[last].timed || m.timed
			continue
		}
		joined = append(joined, m)
	}
	return joined
}

// crashes are the verbs that do all that a kill does.
var crashes = []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop, scenario.Wipe, scenario.Corrupt, scenario.Upgrade}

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

func (m Move) isCrash() bool { return slices.Contains(crashes, m.Verb) }

// madeBy reports whether another move does what m does, at whatever time.
func (m Move) madeBy(other Move) bool {
	return familyOf(m.Verb) == familyOf(other.Verb) && m.Operation == other.Operation || m.Verb == scenario.Kill && other.isCrash()
}

// namedBy reports whether a step makes m in any run in which it acts.
func (m Move) namedBy(s scenario.Step) bool {
	return m.madeBy(moveOf(s)) && (m.When == nil || m.awaitedBy(s))
}

// reaction is how long after its trigger a step without a delay acts at most.
const reaction = 250 * time.Microsecond

// inTime reports whether an action still counts as at the state of m if it comes the given time after that
// state.
func (m Move) inTime(after time.Duration) bool {
	return after >= max(0, m.Delay-m.Within) && after <= m.Delay+m.Within+reaction
}

// awaitedBy reports whether a step waits for the state of m, and acts in time. The statements of
// one function are one state.
func (m Move) awaitedBy(s scenario.Step) bool {
	if !edit.Triggered(s) || s.When.Kind != m.When.Kind || !m.inTime(s.Delay) {
		return false
	}
	switch t := s.When; t.Kind {
	case scenario.Func:
		return t.Name == m.When.Name
	case scenario.Syscall:
		return t.Name == m.When.Name && scenario.MatchCallers(m.When.Value, t.Value)
	default:
		return m.names(t.Name, t.Value)
	}
}

// names reports whether m waits for the annotation with the given name and value. The trigger of m may leave
// out the group and the value.
func (m Move) names(name, value string) bool {
	t := m.When
	return (name == t.Name || strings.HasSuffix(name, "."+t.Name)) && (t.Value == "" || t.Value == value)
}

// visitedIn reports whether a record of a census is a visit of the state of m, or says that its
// further visits are left out.
func (m Move) visitedIn(r wire.Record) bool {
	switch t := m.When; t.Kind {
	case scenario.Func:
		return (r.Kind == wire.Reached || r.Kind == wire.LastSite) && r.Name == t.Name
	case scenario.Syscall:
		return (r.Kind == wire.Called || r.Kind == wire.LastCall || r.Kind == wire.Capped) && r.Name == t.Name &&
			(t.Value == "") == (r.Text == "") && scenario.MatchCallers(t.Value, r.Text)
	default:
		return (r.Kind == wire.Changed || r.Kind == wire.Capped || r.Kind == wire.Visited && !t.Becomes) && m.names(r.Name, r.Text)
	}
}

// inOrder reports whether each move is made by a different one of n candidates, in the order of the moves.
func inOrder(moves []Move, n int, makes func(m Move, candidate int) bool) bool {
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
