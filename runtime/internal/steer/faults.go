package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// faulting is how the faults of a run, or of a round, depend on each other.
type faulting struct {
	longest time.Duration // of them

	// A swarm of faults omits some verbs. A crash, above all, repairs what other faults have
	// done to the memory of a process.
	omitted uint64

	// TCP delivers after a partition what was sent during it, unless its connections are reset.
	resets bool
	cut    scenario.Action // that reset, for the latest partition
	cutEnd time.Duration

	faultsEnd time.Duration // about when all are over, but for outages
}

const (
	swarmOneIn  = 2 // runs that scatter, and rounds, has a swarm of faults
	resetsOneIn = 2 // runs resets the connections of its partitions
	resetOneIn  = 2 // timed steps during a partition does that

	// maxRedraws bounds the draws of a fault that the swarm has.
	maxRedraws = 8
)

// beginFaults chooses the faults of a run or a round.
func (r *run) beginFaults() {
	r.longest, r.omitted = longestFaults[r.RNG.Intn(len(longestFaults))], 0
	if r.arm == armChain { // it looks for a single next step
		return
	}
	r.resets = r.RNG.Intn(resetsOneIn) == 0 && r.Allows(&fault.Moves[scenario.Reset])
	if r.arm != armSweep && r.RNG.Intn(swarmOneIn) == 0 {
		r.omitted = r.RNG.Next() &^ (1<<scenario.Wait | 1<<scenario.Do)
	}
}

func (f *faulting) omits(v scenario.Verb) bool { return f.omitted>>uint(v)&1 != 0 }

// noteFault takes the action of the step at which the run stands.
func (r *run) noteFault() {
	s := r.last()
	lasts := s.For
	if s.Verb == scenario.Delay {
		lasts = s.By
	}
	if s.Outage || lasts <= 0 {
		return
	}
	end := r.at.Now + s.Delay + lasts
	if end > r.faultsEnd {
		r.faultsEnd = end
	}
	if s.Verb == scenario.Partition && r.resets {
		r.cut = scenario.Action{Verb: scenario.Reset, Target: byName(s.Target, r.Machines, r.at.It), Other: s.Other, For: scenario.Open}
		r.cutEnd = end
	}
}

// resetsNow may make the reset of a partition's connections the action of a timed step, and reports
// whether it has.
func (r *run) resetsNow() bool {
	if r.at.Now >= r.cutEnd || r.awaitsRival() || r.RNG.Intn(resetOneIn) > 0 || !r.Acts(&r.cut, r.at.It, r.at.Off) {
		return false
	}
	r.last().Action, r.cutEnd = r.cut, 0
	return true
}

// injectTimed chooses the action of a timed step: a second fault around the machine of the last
// injection, a random one, or none.
func (r *run) injectTimed() {
	const followUp, random, choices = 0, 1, 3
	if r.injectAfterDelay() {
		return
	}
	if r.arm == armCalls {
		r.left--
	}
	switch n := r.RNG.Intn(choices); {
	case r.injectAfterCall():
	case n == followUp && r.tried != nil:
		if try := r.followUp(); try.fits(r.Spec, &r.at) {
			r.last().Action = try.action(r.Spec, &r.at)
		}
	case n <= random || r.tried == nil:
		r.injectRandom()
	}
	r.tried = nil
}

// injectRandom makes the last step one of a random schedule.
func (r *run) injectRandom() {
	step := r.Draw(r.RNG, r.s.Seed, r.at.State)
	for n := 0; n < maxRedraws && r.omits(step.Verb); n++ {
		step = r.Draw(r.RNG, r.s.Seed, r.at.State)
	}
	if step.When == nil {
		step.At, step.Relative = r.last().At, r.last().Relative
	}
	*r.last() = step
}

// followUp draws a try of the faults that need no machine at a trigger.
func (r *run) followUp() try {
	return r.drawTry(func(row *row) bool {
		return row.delay.Max == 0 && !row.move.Has(fault.OnGoroutine) && row.verb != scenario.Do
	})
}

// drawTry draws a try by weight, of the rows that suit and that the swarm has.
func (r *run) drawTry(suits func(*row) bool) try {
	chosen, sum := &r.rows[0], 0.0
	for i := range r.rows {
		if row := &r.rows[i]; !r.omits(row.verb) && suits(row) {
			if sum += row.weight; r.RNG.Float64()*sum < row.weight {
				chosen = row
			}
		}
	}
	return chosen.draw(r.RNG, r.longest)
}
