//go:build go1.27

package check

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Evidence says what the checks of a run have had to judge. A run without any shows nothing.
type Evidence struct {
	Decisions int // slots and keys that got a value
	Streamed  int // the bytes of streams that were compared

	HasAlways bool // c.Always has been asked about some node
	HasSlot   bool // an answer had a slot other than 0
	HasRead   bool // a read was answered
	HasWrite  bool // a write was answered, or its value was read
	Compared  bool // c.Converge has compared states that are not empty

	Made      []string // the checks that nodes have made through their Env, as keys of probe.ViolationKey
	InUse     []string // the checks for which nodes have called their Env, even if those had nothing to judge
	Occasions []Occasion

	// OnLook, if set, is called whenever a check looks at the run. It outlasts the run.
	OnLook func(check string, role wire.CheckRole)
}

// An Occasion says whether a run has come to a check that applies only in some runs, such as those with a long fault.
type Occasion struct {
	Check, Op string // the operation is empty unless each has the check on its own
	Nearness  Nearness
}

// A Nearness is how near a run has come to such a check.
type Nearness uint8

// The values of a Nearness.
const (
	Unmet   Nearness = iota
	Watched          // its condition has been false, but not for long enough
	Applied
)

func (e *Evidence) reset() {
	*e = Evidence{Made: e.Made[:0], InUse: e.InUse[:0], Occasions: e.Occasions[:0], OnLook: e.OnLook}
}

func (e *Evidence) look(check string, role wire.CheckRole) {
	if e.OnLook != nil {
		e.OnLook(check, role)
	}
}

// NoteMade adds a key to e.Made unless it is there already. A key is "check" or "check, state". The loop compares
// the parts separately, because joining them would allocate at every call.
func (e *Evidence) NoteMade(check, state string) {
	e.look(check, wire.Ongoing)
	for _, key := range e.Made {
		rest, ok := strings.CutPrefix(key, check)
		if ok && strings.TrimPrefix(rest, ", ") == state {
			return
		}
	}
	e.Made = append(e.Made, probe.ViolationKey(check, state))
}

// noteOccasion notes that the harness has a check, and keeps the nearest that the run has come to it.
func (e *Evidence) noteOccasion(check, op string, n Nearness) {
	if n == Applied {
		e.look(check, wire.Occasional)
	}
	i := slices.IndexFunc(e.Occasions, func(o Occasion) bool { return o.Check == check && o.Op == op })
	if i < 0 {
		e.Occasions = append(e.Occasions, Occasion{check, op, n})
	} else {
		e.Occasions[i].Nearness = max(e.Occasions[i].Nearness, n)
	}
}
