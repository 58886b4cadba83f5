//go:build go1.27

package environment

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Tally says what one run has tested.
type Tally struct {
	Decisions int        // slots and keys that got a value
	Ops       []OpTally  // for each of Spec.Ops
	Settled   bool       // replicas have converged on a state that is not empty, or a final check has held
	Compared  bool       // c.Converge has compared states that are not empty
	Away      bool       // nodes have stayed away, and the remaining nodes have recovered without them
	NoVerdict string     // why the recovery was not checked, or ""
	Waived    string     // why the recovery demands only that calls return and nodes stop, or ""
	Starting  course.Set // the nodes that were still in Start after the recovery
	Streamed  int        // the bytes of streams that were compared
	Idle      []int      // the indexes of the steps that have had no effect, in order
	Came      []Arrival  // the triggers that have come, in order

	Messages int               // messages that have arrived
	ToTwins  int               // those among them that are the copies for twins
	Tasks    int               // calls of a node: starts, messages, requests and timers
	Events   int               // steps that have begun
	Faults   [course.Verbs]int // faults that have had an effect, by verb
	Checks   []string          // the checks that nodes have made through their Env, as keys of probe.ViolationKey
	InUse    []string          // the checks for which nodes have called their Env, even if those had nothing to judge
	Hash     uint64            // a hash of which node has done what, and when

	Occasions []Occasion
	Among     *probe.Faults // counts Faults again, for the probes of changed blocks

	chronicler *Chronicler // or nil

	PowerCuts int // the crashes among Faults[course.Kill] that a scenario calls "powercut"

	LongestFault time.Duration // for which a node has been down or paused, or a link cut
	LongestTimer time.Duration // that a node has set
	Full         bool          // the run holds so much memory that it should get no more steps
	Shortened    bool          // a fault was ended early or left out; see series.go
	Spared       bool          // a crash was left out; see machine.admitCrash

	// Each of these has the lie of a step once for each message.
	Lies     []*scenario.Lie // on which it has acted
	Accepted []*scenario.Lie // that an honest node has then accepted; only a guided run notes these
	Refused  []*scenario.Lie // that c.Encode or c.Sign has refused or undone

	IsWaivedByOp bool // env.Excuse was called during a call of an operation
	WaivingOp    int  // that operation

	Breakdowns int // panics and hangs of faulty nodes

	RecoveryHasAsked bool // the recovery has called an operation

	subjects subjects
}

// An Arrival is the visit for which a trigger has waited.
type Arrival struct {
	Event, Node int           // the index of the trigger's step, and the node that has made the visit
	At          time.Duration // the time on the network's clock
}

// An Occasion says whether a run has come to a check that applies only in some runs, such as those with a long fault.
type Occasion struct {
	Check, Op string // the operation is empty unless each has the check on its own
	Progress  Progress
}

// A Progress is how near a run has come to such a check.
type Progress uint8

// The values of a Progress.
const (
	Declared Progress = iota
	Watched           // its condition has been false, but not for long enough
	Applied
)

// An OpTally counts the requests of an operation.
type OpTally struct{ Called, Answered, Rejected int }

// hasOutcome reports whether the nodes have had results so far, or a check of the recovery has held.
func (t *Tally) hasOutcome() bool { return t.hasResults() || t.Settled && t.NoVerdict == "" }

// hasResults reports whether the nodes have decided, answered or streamed anything.
func (t *Tally) hasResults() bool {
	for _, op := range t.Ops {
		if op.Answered > 0 {
			return true
		}
	}
	return t.Decisions > 0 || t.Streamed > 0
}

// currentStep returns the index of the latest step that has begun.
func (w *World) currentStep() int { return w.Tally.Events - 1 }

// Waited returns the time on the network's clock: how long the steps and the recovery of the latest run have waited.
func (w *World) Waited() time.Duration { return w.network.clock }

// noteLasted notes the end of a fault that began at a time on the network's clock.
func (w *World) noteLasted(since time.Duration) {
	w.Tally.LongestFault = max(w.Tally.LongestFault, w.network.clock-since)
}

// Unchecked returns the names of the checks that the latest run has left out. If the harness itself has waived them,
// only one that is expected to fail counts.
func (w *World) Unchecked(isExpected func(check string) bool) []string {
	names := w.spec.AppendRecoveryChecks(nil)
	if len(w.flows) > 0 {
		names = append(names, checkStream)
	}
	if len(w.flows) > 0 && !slices.Contains(w.Tally.Occasions, Occasion{Check: checkHungUp, Progress: Applied}) {
		names = append(names, checkHungUp)
	}
	switch {
	case w.Tally.NoVerdict != "":
		return names
	case w.Tally.Waived != "":
		return slices.DeleteFunc(append(names, checkMild), func(check string) bool {
			return check == checkReturned || check == checkStopped || !isExpected(check)
		})
	}
	return nil
}

// Unjudged says which checks the latest run has left without a verdict, and what to change. It is "" if there are none.
func (w *World) Unjudged() string {
	switch {
	case w.Tally.NoVerdict == overflow:
		return "the run has ended early, because " + overflow + " (look for a storm of messages with ijongo replay, or limit the operations with nodes.AtMost)"
	case w.Tally.Starting != 0:
		return "c.Start has not returned on " + w.Tally.Starting.String() + " (ijongo replay shows a run without faults; with c.Returns this is a failure)"
	case !w.Tally.Conclusive() && w.Tally.Waived != "":
		return "the checks had nothing to judge before they were waived: " + w.Tally.Waived + " (ijongo replay shows a run without faults)"
	case !w.Tally.Conclusive():
		return "the checks had nothing to judge (" + w.adviseSubject() + ")"
	case w.Tally.NoVerdict != "":
		return "the recovery was not checked, because " + w.Tally.NoVerdict + " (ijongo replay shows a run without faults)"
	case w.spec.Durable && len(w.log.decisions) == 0:
		return "c.Durable had nothing to judge (let the nodes call env.Decide)"
	}
	return ""
}

func (t *Tally) reset(ops int) {
	if t.Among == nil {
		t.Among = new(probe.Faults)
	}
	t.Among.Reset()
	probe.Run{}.CountFaults(t.Among)
	t.chronicler.reset()
	*t = Tally{
		chronicler: t.chronicler,

		Ops:    append(t.Ops[:0], make([]OpTally, ops)...),
		Idle:   t.Idle[:0],
		Came:   t.Came[:0],
		Checks: t.Checks[:0],
		InUse:  t.InUse[:0],
		Hash:   1,

		Occasions: t.Occasions[:0],
		Among:     t.Among,

		Refused:  t.Refused[:0],
		Lies:     t.Lies[:0],
		Accepted: t.Accepted[:0],
	}
}

// noteCheck adds a key to t.Checks unless it is there already. A key is "check" or "check, state". The loop compares
// the parts separately, because joining them would allocate at every call.
func (t *Tally) noteCheck(check, state string) {
	t.chronicler.noteCheck(check, wire.Ongoing)
	for _, key := range t.Checks {
		rest, ok := strings.CutPrefix(key, check)
		if ok && strings.TrimPrefix(rest, ", ") == state {
			return
		}
	}
	t.Checks = append(t.Checks, probe.ViolationKey(check, state))
}

// noteOccasion notes that the harness has a check, and keeps its furthest progress.
func (t *Tally) noteOccasion(check, op string, p Progress) {
	if p == Applied {
		t.chronicler.noteCheck(check, wire.Occasional)
	}
	i := slices.IndexFunc(t.Occasions, func(o Occasion) bool { return o.Check == check && o.Op == op })
	if i < 0 {
		t.Occasions = append(t.Occasions, Occasion{check, op, p})
	} else {
		t.Occasions[i].Progress = max(t.Occasions[i].Progress, p)
	}
}

// noteTask counts a task, and adds it to the hash. The node, the sender and the kind take four bits each.
func (t *Tally) noteTask(m *machine, kind taskKind, from int) {
	t.Tasks++
	t.Hash = hashing.Fold(t.Hash, uint64(m.clock)<<12|uint64(m.id)<<8|uint64(from)<<4|uint64(kind))
}

// noteLateEffect notes that an earlier step is no longer idle. For example, the call for which its crash has waited has
// come.
func (t *Tally) noteLateEffect(event int, verb course.Verb, crash course.Crash) {
	if t.unlistIdle(event) {
		t.noteFault(verb, crash)
	}
}

// unlistIdle removes a step from t.Idle, and reports whether it was there.
func (t *Tally) unlistIdle(event int) bool {
	i, wasIdle := slices.BinarySearch(t.Idle, event)
	if wasIdle {
		t.Idle = slices.Delete(t.Idle, i, i+1)
	}
	return wasIdle
}

// noteFault counts a fault that has had an effect. The crash matters only for course.Kill.
func (t *Tally) noteFault(verb course.Verb, crash course.Crash) {
	t.Faults[verb]++
	t.Among.Count++
	if verb == course.Kill && crash.Loses != course.LosesNothing {
		t.PowerCuts++
	}
}
