package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Move is an action that a failure needs, on whichever machine and for however long.
type Move struct {
	Verb      scenario.Verb
	Operation string            // the operation, if Verb is scenario.Do
	When      *scenario.Trigger // nil if the time does not matter; it names no machine and no count
	Delay     time.Duration     // from the state to the action
	Within    time.Duration     // how much the delay may differ

	Need Need

	// Meets has the kinds of message that a fault of nodes has to meet, or the calls before which a crash has to come.
	// It is nil if they do not matter, or are not known.
	Meets []string

	// Timed marks a move without a state that leads to the failure only at some times, or with few seeds.
	// That a run has a step of the same kind is then no sign that the run makes this move.
	Timed bool
}

// String returns the move in words: "kill when role becomes Leader".
func (m Move) String() string {
	text := strings.TrimSpace(m.Verb.String() + " " + m.Operation)
	if m.When != nil {
		text += " when " + m.When.String()
	} else if m.Timed {
		text += atTimes
	}
	return text
}

// Crashes are the verbs that do all that a kill does.
var Crashes = []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop, scenario.Wipe, scenario.Corrupt, scenario.Upgrade}

func (m Move) IsCrash() bool { return slices.Contains(Crashes, m.Verb) }
