//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Guide, such as the search, appends steps to a course while it is played. A course is the complete input of a run,
// so it can later replay the run without the guide.
type Guide interface {
	// Next appends steps to the course, all of whose steps have been taken. If it appends none, the recovery begins.
	Next()
	// Watches reports whether the guide wants to hear of visits.
	Watches() bool
	// WatchesChecks reports whether that includes, in this run, the visits of checks that hold.
	WatchesChecks() bool
	// Visit is called when a node visits a state. For a [states.Lasting] topic, it is called only when the node's value
	// changes. It may call [Triggers.Strike].
	Visit(s *states.State, node int)
	// Advance is called when a node takes the run further along a suspicion. If it does so at an annotation, Visit
	// usually follows.
	Advance(a probe.Advance, node int)
	// Delays reports whether the guide wants to hear of locks and channels in this run.
	Delays() bool
	// Pass is like Visit for a place, and may call [Triggers.StrikeAt].
	Pass(at *Place, node int)
	// Call is called before a node gets the request of a step.
	Call(op, node int)
}

// AbandonAfter ends the run without a recovery once the nodes have done so many tasks, unless it is called again before.
// With 0 the run goes on to its end. The scenario of a run that is abandoned replays a longer run.
func (w *World) AbandonAfter(tasks int) {
	if w.current.lastTask = tasks; w.current.course != nil {
		w.Verdict.abandonIfDue()
	}
}

// MissedGoal is the Tally.NoVerdict of a run that is abandoned.
const MissedGoal = "the run had not reached the suspicion that it sought"

// Kinds returns the kinds of message that guided runs have been seen to send.
func (w *World) Kinds() []string { return w.messages.kinds.names }

// IsCrowded reports whether a long fault has to end early. Messages pile up for a node that is paused, and during any
// fault if the harness allows no losses.
func (w *World) IsCrowded() bool {
	const mostInFlight = 1000
	return w.Network.InFlight() >= mostInFlight || w.Tally.Full
}

// MayHangUp reports whether a HangUp would now leave anything to check.
func (w *World) MayHangUp() bool {
	return w.Learned.hasHungUp && w.checks.History.HasStreams() && w.Tally.Waived == ""
}

// WasRejected reports whether a request has been rejected. The requests of a run are numbered from 0.
func (w *World) WasRejected(request int) bool {
	return w.checks.History.Requests[request].Response == check.Rejected
}
