//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Tally says what one run has tested.
type Tally struct {
	Ops       []OpTally  // for each of Spec.Ops
	Settled   bool       // replicas have converged on a state that is not empty, or a final check has passed
	Away      bool       // nodes have stayed away, and the remaining nodes have recovered without them
	NoVerdict string     // why the recovery was not checked, or ""
	Waived    string     // why the recovery demands only that calls return and nodes stop, or ""
	Starting  course.Set // the nodes that were still in Start after the recovery
	Idle      []int      // the indexes of the steps that have had no effect, in order
	Came      []Arrival  // the triggers that have come, in order

	Messages int                // messages that have arrived
	Tasks    int                // calls of a node: starts, messages, requests and timers
	Events   int                // steps that have begun
	Faults   [nemesis.Verbs]int // faults that have had an effect, by verb
	Hash     uint64             // a hash of which node has done what, and when

	Among *probe.Faults // counts Faults again, for the probes of changed blocks

	chronicler *Chronicler // or nil
	evidence   *check.Evidence

	PowerCuts int // the crashes among Faults[course.Kill] that a scenario calls "powercut"

	LongestFault time.Duration // for which a node has been down or paused, or a link cut
	LongestTimer time.Duration // that a node has set
	Full         bool          // the run holds so much memory that it should get no more steps
	Shortened    bool          // a fault was ended early or left out; see series.go
	Spared       bool          // a crash was left out; see machine.admitCrash

	Liars LiarTally

	IsWaivedByOp bool // env.Excuse was called during a call of an operation
	WaivingOp    int  // that operation

	RecoveryHasAsked bool // the recovery has called an operation

	subjects subjects
}

// A LiarTally says what the faulty nodes of a run have done.
type LiarTally struct {
	// Each of these has the lie of a step once for each message.
	Lies     []*scenario.Lie // on which it has acted
	Accepted []*scenario.Lie // that an honest node has then accepted; only a guided run notes these
	Refused  []*scenario.Lie // that c.Encode or c.Sign has refused or undone

	Breakdowns int // panics and hangs of faulty nodes
	ToTwins    int // the messages that have arrived as the copies for twins
}

// An Arrival is the visit for which a trigger has waited.
type Arrival struct {
	Event, Node int           // the index of the trigger's step, and the node that has made the visit
	At          time.Duration // the time on the network's clock
}

// An OpTally counts the requests of an operation.
type OpTally struct{ Called, Answered, Rejected int }

// hasOutcome reports whether the nodes have had results so far, or a check of the recovery has passed.
func (t *Tally) hasOutcome() bool { return t.hasResults() || t.Settled && t.NoVerdict == "" }

// hasResults reports whether the nodes have decided, answered or streamed anything.
func (t *Tally) hasResults() bool {
	for _, op := range t.Ops {
		if op.Answered > 0 {
			return true
		}
	}
	return t.evidence.Decisions > 0 || t.evidence.Streamed > 0
}

// currentStep returns the index of the latest step that has begun.
func (t *Tally) currentStep() int { return t.Events - 1 }

// Waited returns the time on the network's clock: how long the steps and the recovery of the latest run have waited.
func (w *World) Waited() time.Duration { return w.clocks.Now() }

// Unchecked returns the names of the checks that the latest run has left out. If the harness itself has waived them,
// only one that is expected to fail counts.
func (w *World) Unchecked(isExpected func(check string) bool) []string {
	names := w.current.spec.Checks.AppendRecoveryNames(nil)
	if w.checks.History.HasStreams() {
		names = append(names, check.Stream)
	}
	if w.checks.History.HasStreams() && !slices.Contains(w.checks.Evidence.Occasions, check.Occasion{Check: check.HangUp, Nearness: check.Applied}) {
		names = append(names, check.HangUp)
	}
	switch {
	case w.Tally.NoVerdict != "":
		return names
	case w.Tally.Waived != "":
		return slices.DeleteFunc(append(names, check.Mild), func(name string) bool {
			return name == check.Returns || name == check.Stops || !isExpected(name)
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
	case w.current.spec.Checks.Durable && w.checks.History.Log.Len() == 0:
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
		evidence:   t.evidence,

		Ops:  append(t.Ops[:0], make([]OpTally, ops)...),
		Idle: t.Idle[:0],
		Came: t.Came[:0],
		Hash: 1,

		Among: t.Among,

		Liars: LiarTally{Lies: t.Liars.Lies[:0], Accepted: t.Liars.Accepted[:0], Refused: t.Liars.Refused[:0]},
	}
}

// noteTask counts a task, and adds it to the hash. The node, the sender and the kind take four bits each.
func (t *Tally) noteTask(m *machine, kind taskKind, from int) {
	t.Tasks++
	t.Hash = hashing.Fold(t.Hash, uint64(m.now())<<12|uint64(m.id)<<8|uint64(from)<<4|uint64(kind))
}

// noteLateEffect notes that an earlier step is no longer idle. For example, the call for which its crash has waited has
// come.
func (t *Tally) noteLateEffect(event int, verb nemesis.Verb, crash course.Crash) {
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
func (t *Tally) noteFault(verb nemesis.Verb, crash course.Crash) {
	t.Faults[verb]++
	t.Among.Count++
	if verb == nemesis.Kill && crash.Loses != course.LosesNothing {
		t.PowerCuts++
	}
}

// NeverBegan reports whether a check has failed in the latest run because nothing at all was decided or answered.
func (t *Tally) NeverBegan(name string) bool { return needsDecision(name) && !t.hasResults() }
