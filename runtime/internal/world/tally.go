//go:build go1.26

package world

import (
	"slices"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/hashing"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A Tally says what one run has tested.
type Tally struct {
	Decisions int       // slots and keys that got a value
	Ops       []OpTally // for each of Spec.Ops
	Settled   bool      // replicas have converged on a state that is not empty, or a final check has held
	Away      bool      // the others have recovered while some nodes stayed away
	Excused   string    // why the recovery was not checked, or ""
	Idle      []int     // the events that have had no effect, in order
	Came      []Arrival // of the triggers, in order

	Messages int             // that have arrived
	Tasks    int             // that nodes have done
	Events   int             // that have begun
	Faults   [step.Verbs]int // that have had an effect
	Checks   []string        // the keys of the checks that need no declaration, and that the run has made
	Hash     uint64          // of which node has done what, and when

	RecoveryHasAsked bool // it has called an operation
}

// An Arrival is the visit for which a trigger has waited.
type Arrival struct {
	Event, Node int
	At          time.Duration // that has passed in cues
}

// An OpTally counts the requests of an operation.
type OpTally struct{ Called, Answered, Rejected int }

// Conclusive reports whether the checks of the run have had anything to judge.
func (t *Tally) Conclusive() bool {
	for _, op := range t.Ops {
		if op.Answered > 0 {
			return true
		}
	}
	return t.Decisions > 0 || t.Settled
}

// Waited returns the time that has passed in the cues and the recovery of the latest run.
func (w *World) Waited() time.Duration { return w.network.clock }

// Unjudged says which checks the latest run has left without a verdict, and what to change. It is "" if there are none.
func (w *World) Unjudged() string {
	switch {
	case !w.Tally.Conclusive():
		return "the checks had nothing to judge (let the nodes call env.Decide, env.Agree or env.Answer, or add c.Converge or c.Finally; " +
			"if the harness does that, check that the nodes send messages, that their timers fire, and that c.Timeout suits them)"
	case w.Tally.Excused != "":
		return "the recovery was not checked, because " + w.Tally.Excused + " (ijongo replay shows a run without faults)"
	case w.spec.Durable && len(w.log.decisions) == 0:
		return "c.Durable had nothing to judge (let the nodes call env.Decide)"
	}
	return ""
}

func (t *Tally) reset(ops int) {
	*t = Tally{Ops: append(t.Ops[:0], make([]OpTally, ops)...), Idle: t.Idle[:0], Came: t.Came[:0], Checks: t.Checks[:0], Hash: 1}
}

// checked notes a check and its state, which may be empty. It allocates only for a new state.
func (t *Tally) checked(check, state string) {
	for _, key := range t.Checks {
		if rest, ok := strings.CutPrefix(key, check); ok && strings.TrimPrefix(rest, ", ") == state {
			return
		}
	}
	t.Checks = append(t.Checks, ijon.ViolationKey(check, state))
}

// ran notes a task of a machine.
func (t *Tally) ran(m *machine, kind taskKind, from int) {
	t.Tasks++
	t.Hash = hashing.Fold(t.Hash, uint64(m.clock)<<12|uint64(m.id)<<8|uint64(from)<<4|uint64(kind))
}

// struck notes that the fault of an earlier event has had its effect.
func (t *Tally) struck(event int, verb step.Verb) {
	if i, wasIdle := slices.BinarySearch(t.Idle, event); wasIdle {
		t.Idle = slices.Delete(t.Idle, i, i+1)
		t.Faults[verb]++
	}
}
