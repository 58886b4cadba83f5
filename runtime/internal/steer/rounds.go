package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// To boot a cluster and to play its recovery costs as much as a hundred calls, and calls show little
// while faults pile up. So a run of operations is a series of rounds. Each has its own swarm and a few
// faults, works on the objects that the earlier ones have left, and begins when their faults are over.

// A round is the calls from one step on.
type round struct {
	first  int
	varies *sequence // or nil
}

// The numbers of calls and of injections that a round draws from. Many have no fault.
var (
	callCounts     = []int{4, 8, 16, 32, 64}
	callInjections = []int{0, 0, 0, 1, 1, 1, 2, 2, 4}
)

// runLengths has what the rounds of a run may cost, in boots with their recovery. Later rounds may
// repair what an earlier one has broken, before a final check sees it. So some runs are short.
var runLengths = []float64{0, 1, 2, 4}

// afterRound is the time from the end of a round's faults to the next round.
var afterRound = fault.Times(10*time.Millisecond, time.Second)

const (
	roundSteps = 60 // for which a run has to have room

	// overheadRuns is how many recent runs the estimate of a boot and a recovery follows.
	overheadRuns = 16
)

// planCalls plans a run of operations.
func (s *Search) planCalls(r *run) {
	r.recovers, r.length = true, runLengths[s.RNG.Intn(len(runLengths))]
	s.planRound(r)
}

// planRound plans new calls, mostly after a variation of an earlier sequence.
func (s *Search) planRound(r *run) {
	r.due, r.left = oneOf(s.RNG, callCounts), oneOf(s.RNG, callInjections)
	r.preempting, r.sweeping, r.tried = preempting{pausedAt: r.pausedAt}, sweeping{}, nil
	if s.planPreempting(r); !r.repeating {
		s.planSequence(r)
	}
}

// beginRound chooses how the calls from a step on are drawn.
func (r *run) beginRound(first int) {
	r.rounds = append(r.rounds, round{first, r.varies})
	r.swarm, r.pace = operation.NewSwarm(r.Operations, r.RNG, &r.tally), paces[r.RNG.Intn(len(paces))]
	r.beginFaults()
}

// wantsRound reports whether another round follows the one that is over.
func (r *run) wantsRound() bool {
	return r.swarm != nil && !r.outage.begun && len(r.s.Steps)+roundSteps < maxSteps && r.cost-r.booted < r.length*r.overhead
}

// nextRound lets the step at which the run stands wait, and plays until the first of a new round.
func (r *run) nextRound() error {
	r.planRound(r)
	r.beginRound(len(r.s.Steps))
	wait := afterRound.Time(r.RNG)
	if r.faultsEnd > r.at.Now {
		wait += (r.faultsEnd - r.at.Now).Round(time.Millisecond)
	}
	r.open(wait)
	r.wantNothing()
	return r.play()
}

// noteOverhead takes the cost of a run's boot and recovery.
func (s *Search) noteOverhead(cost float64) {
	if s.overhead == 0 {
		s.overhead = cost
	}
	s.overhead += (cost - s.overhead) / overheadRuns
}

// faultless reports whether the round has had no fault so far. A sequence has none, so it would not
// lead to a gap that needs one.
func (r *run) faultless() bool {
	for _, s := range r.s.Steps[r.rounds[len(r.rounds)-1].first:] {
		if s.Verb != scenario.Do && s.Verb != scenario.Wait && s.Verb != scenario.Delay {
			return false
		}
	}
	return true
}
