//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file decides when the recovery has waited long enough for a check, and words the failure.

// giveUpIfDue reports whether to stop waiting for a check that does not hold. If the time to recover is over, it also
// fails the run, or leaves it without a verdict if the protocol is not to blame. After a known failure the wait goes on
// for the other checks.
func (r *recovery) giveUpIfDue(poll int, s *check.Stall) bool {
	if r.someAway() && (!r.hasQuorum() || r.lacksCallees()) {
		return true // the protocol promises nothing, so go on to the phase with all nodes
	}
	if r.current.spec.Faulty != 0 && r.lacksCallees() {
		r.verdict.endWithoutVerdict("only faulty nodes could take a request")
		return true
	}
	waited := r.waitedAt(poll)
	if waited >= r.current.spec.Recovery/2 && r.arrivedAt == nil {
		r.arrivedAt = map[string]time.Duration{}
	}
	if waited < r.current.spec.Recovery {
		return false
	}
	if waited < r.current.spec.Recovery+r.extraTime() {
		if poll%(course.Patience*pollsPerTimeout) == 0 {
			probe.Step() // a long recovery is no hang
		}
		return false
	}
	if r.current.endsAtDeadlock() {
		r.watchdog.checkLocks()
	}
	switch {
	case r.verdict.over:
		return true
	case !r.hasQuorum() && s.Check != check.Stops:
		r.tally.NoVerdict = noQuorum
		return true
	case r.options.Searching && !r.anyRunConclusive() && needsDecision(s.Check): // the harness is probably unfinished
		r.verdict.endWithoutVerdict("no run had decided or answered anything yet")
	case s.Check == check.Stops:
		state, text := r.watchdog.explainLeak(&r.processes.machines[s.Index])
		r.verdict.fail(s.Check, state, "%s, after %v without faults%s", text, waited.Round(time.Millisecond), r.butLiars())
	case r.someAway():
		r.verdict.fail(s.Check, "with nodes away", "%s, after %v with %v away and no other fault%s", r.explain(s), waited.Round(time.Millisecond), r.current.away, r.advice(s))
	default:
		r.verdict.fail(s.Check, s.State, "%s, after %v without faults%s%s", r.explain(s), waited.Round(time.Millisecond), r.butLiars(), r.advice(s))
	}
	if !r.verdict.over {
		r.passed = append(r.passed, s.Part)
		return false
	}
	r.verdict.Facts.Stalled = true
	r.verdict.Facts.Repeating = r.repeating()
	r.trail.endsWithRequests = needsDecision(s.Check) || s.Check == check.Durable
	if s.Check == check.Stops {
		r.trail.noteWaiters(course.Only(s.Index), r.processes.machines[s.Index].process.hasStopped)
	} else {
		r.trail.noteWaiters(r.current.honest(r.present), false)
	}
	if r.verdict.violation != nil && r.scheduler != nil && probe.Tracing() {
		r.watchdog.traceWaits()
	}
	return true
}

// extraTime returns how much longer than the default the recovery waits. A timeout that doubles during a fault ends up as
// long as the fault, and may have to run out several times. A node may also wait for a long timer that it has set.
func (r *recovery) extraTime() time.Duration {
	const (
		mostTasks    = 200_000 // bounds the cost of a real stall
		mostTimeouts = 3600    // of a timer that is worth waiting for
	)
	if !r.current.spec.RecoveryGrows || !r.current.rules.RecoveryGrows || r.tally.Tasks-r.firstTasks > mostTasks {
		return 0
	}
	r.processes.noteScheduledTimers()
	return max(3*r.beganAt, min(r.tally.LongestTimer, mostTimeouts*r.current.spec.Timeout)).Truncate(r.current.spec.Timeout)
}

func (r *recovery) anyRunConclusive() bool { return r.learned.conclusive || r.tally.hasResults() }

// needsDecision reports whether a check can only become true once the nodes decide or answer something.
func needsDecision(name string) bool { return name == check.Progress || name == check.Answers }

// explain returns the message of the failure for a stall.
func (r *recovery) explain(s *check.Stall) string {
	for id := range r.current.honest(r.present).Each {
		if m := &r.processes.machines[id]; s.NeedsAll && m.node == nil {
			return m.explainAbsence()
		}
	}
	return s.Why()
}

// advice returns a hint for the message of a stall if the protocol may only be slow, or else "".
func (r *recovery) advice(s *check.Stall) string {
	if s.IsSlow {
		return " (if the protocol may be that slow, raise c.Recovery)"
	}
	hadNoFault := r.tally.Faults == [nemesis.Verbs]int{} && r.current.away == 0
	if hadNoFault && r.tally.NeverBegan(s.Check) && r.tally.Messages > 0 && r.current.latency() >= course.UsualRules().MostLatency {
		return fmt.Sprintf(" (a message takes up to %v; if the protocol needs a faster network, lower c.Latency)", r.current.latency())
	}
	return ""
}

// butLiars returns the words that follow "without faults" if some nodes are faulty.
func (r *recovery) butLiars() string {
	if r.current.spec.Faulty == 0 {
		return ""
	}
	return " but those of " + r.current.spec.Faulty.String()
}

// repeating returns the kinds of message that have arrived in the last half of the time to recover.
func (r *recovery) repeating() (kinds []string) {
	for kind, at := range r.arrivedAt {
		if r.clocks.Now()-at <= r.current.spec.Recovery/2 {
			kinds = append(kinds, kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}
