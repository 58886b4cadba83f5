//go:build go1.26

package strike

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A mixture says how a run draws the steps that wait for no state. Each run has its own, because a run that lacks
// some kinds of step and has much of others goes where the average run never does.
type mixture struct {
	upTo   []float64 // the cumulative weights of the kinds of event, then of filters, then of the action
	timed  bool      // faults end by themselves, and not by random repairs
	action action    // is taken at random moments
}

// mix draws the mixture of a run. A calm run has few random faults, which would undo what strikes have done.
func (s *Search) mix(calm bool) {
	m := &s.mixture
	m.timed = calm || s.chance(timedShare)
	m.action = s.drawAction()
	ordering := 0.0
	faults := s.scale(leastFaults, mostFaults)
	switch {
	case calm:
		faults = oneOf(s.random, 0, leastFaults)
	case s.chance(orderedShare):
		ordering = s.scale(0.25, 4)
	}
	repairs := faults
	if m.timed {
		repairs /= 8
	}
	calls := s.scale(0.125, 2)

	m.upTo = m.upTo[:0]
	sum := 0.0
	add := func(weight float64) {
		sum += weight
		m.upTo = append(m.upTo, sum)
	}
	varied := func() float64 { return oneOf(s.random, 0, 0.25, 1, 4) }
	for i, kind := range s.world.Format.Kinds {
		switch weight := float64(kind.Weight); step.VerbOf(i) {
		case step.Wait:
			add(3 * weight / (1 + 4*ordering))
		case step.Advance, step.Deliver:
			add(weight * varied() * ordering)
		case step.Release, step.Heal, step.Resume, step.Start:
			add(weight * oneOf(s.random, 0.25, 1, 4) * repairs)
		case step.Do:
			add(weight * varied() * calls)
		default:
			add(weight * varied() * faults)
		}
	}
	add(filterWeight * varied() * faults)
	add(actionWeight * varied() * faults)
}

// appendRandom appends the next steps of the mixture, or none if the harness does not allow them.
func (s *Search) appendRandom(steps []step.Step) []step.Step {
	m := &s.mixture
	kind, _ := slices.BinarySearch(m.upTo, s.Float64()*m.upTo[len(m.upTo)-1])
	switch kind - len(s.world.Format.Kinds) {
	case 0:
		return s.appendFilter(steps)
	case 1:
		return s.appendAction(steps, m.action, victim{node: s.world.LatestSender()})
	}
	bits := s.RNG.Next()
	next := s.world.Decode(sim.Event{Kind: kind, A: byte(bits), B: byte(bits >> 8), C: byte(bits >> 16)}, s.setup())
	if m.timed && next.Crash.Before != step.NoCall {
		next.Crash.Restart = true
	}
	if m.timed && lasts(&next) {
		next.Ends = true
		next.For = s.timeouts(s.scale(leastSpan, mostSpan))
	}
	return s.appendAllowed(steps, next)
}

// lasts reports whether a step begins a fault that another step has to end.
func lasts(s *step.Step) bool {
	switch s.Verb {
	case step.Postpone, step.Hold, step.Block, step.Partition, step.Pause:
		return true
	}
	return s.Verb == step.Kill && !s.Crash.Restart && s.Crash.Before == step.NoCall
}

// appendFilter appends a step that holds back or loses one kind of message for a while.
func (s *Search) appendFilter(steps []step.Step) []step.Step {
	kinds := s.world.Kinds()
	if len(kinds) == 0 {
		return steps
	}
	all := step.AllOf(s.setup().Nodes)
	filter := step.Step{
		Verb:  oneOf(s.random, step.Postpone, step.Lose),
		Kind:  oneOf(s.random, kinds...),
		Nodes: oneOf(s.random, all, s.node(all)),
		To:    oneOf(s.random, all, s.node(all)),
		Ends:  true,
		For:   s.timeouts(2 * s.scale(leastSpan, mostSpan)),
	}
	return s.appendAllowed(steps, filter)
}

// appendAllowed appends a step, unless the harness lacks its fault or it cannot have an effect.
func (s *Search) appendAllowed(steps []step.Step, next step.Step) []step.Step {
	setup := s.setup()
	isLoop := next.Verb != step.Deliver && next.Nodes.Len() == 1 && next.Nodes == next.To
	if next.Verb == step.Nothing || isLoop || next.Needs(setup.Nodes)&^setup.Faults != 0 {
		return steps
	}
	return append(steps, next)
}

// timeouts returns a multiple of the protocol's timeout, rounded up to a tenth of it so that scenarios read well.
func (s *Search) timeouts(n float64) time.Duration {
	tenth := (s.setup().Timeout / 10).Truncate(time.Millisecond)
	return tenth * time.Duration(1+10*n)
}
