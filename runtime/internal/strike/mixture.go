//go:build go1.26

package strike

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/hashing"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A mixture says how a run draws its steps. Each run has its own, because a run that lacks some kinds of step and has
// much of others goes where the average run never does.
type mixture struct {
	upTo     []float64 // the cumulative weights of the kinds of event, then of filters, then of actions
	timed    bool      // faults end by themselves, and not only by random repairs
	args     uint64    // selects the arguments that most calls of an operation get; 0 if all are random
	strikes  float64   // for each task of a node
	crashing bool      // its actions have many crashes
	hasty    bool      // all waits are short
}

// A style multiplies the weights of whole classes of steps. A noisy style has many faults, and moves single messages
// and clocks. A calm style mostly lets time pass, so that the protocol advances between two actions.
type style struct{ ordering, faults, repairs, actions float64 }

// filterWeight is that of a step for one kind of message, beside the weights of package step.
const filterWeight = 4

func (s *Search) drawMixture() mixture {
	m := mixture{
		timed:    true,
		hasty:    s.chance(hastyShare),
		crashing: s.chance(crashingShare),
		args:     oneOf(s.random, 0, s.RNG.Next(), s.RNG.Next()),
	}
	style := style{ordering: oneOf(s.random, 0, 0.3), faults: calmFaults, repairs: calmFaults}
	switch {
	case s.visits > 0 && s.chance(strikingShare):
		m.strikes = s.scale(leastStrikes, mostStrikes)
		if s.seeksStates() {
			m.strikes *= goalStrikes
		}
		if hasFewStates := s.commonWeight < mostCommon; hasFewStates && s.chance(0.5) { // something has to lead to them
			style.actions = s.scale(1, 24)
		}
	case s.chance(noisyShare):
		m.timed = s.chance(0.5)
		style.ordering = oneOf(s.random, 0, 0.3, 1, 3)
		style.faults = s.scale(0.1, 3)
		if !m.timed {
			style.repairs = style.faults
		}
	default:
		style.actions = s.scale(leastActions, mostActions)
	}
	m.upTo = s.drawWeights(style)
	return m
}

func (s *Search) drawWeights(style style) []float64 {
	kinds := s.world.Format.Kinds
	varied := func() float64 { return oneOf(s.random, 0, 0.25, 1, 4) }
	calls := s.scale(0.3, 2)
	opShare := oneOf(s.random, 0.25, 0.5, 1, 1) // of the operations, that the run calls

	upTo := make([]float64, 0, len(kinds)+2)
	sum := 0.0
	for i, kind := range kinds {
		switch weight := float64(kind.Weight); step.VerbOf(i) {
		case step.Wait:
			sum += 3 * weight / (1 + 4*style.ordering)
		case step.Advance, step.Deliver:
			sum += weight * style.ordering * varied()
		case step.Release, step.Heal, step.Resume, step.Start:
			sum += weight * style.repairs * max(varied(), 0.25)
		case step.Do:
			if s.chance(opShare) {
				sum += weight * calls / opShare
			}
		default:
			sum += weight * style.faults * varied()
		}
		upTo = append(upTo, sum)
	}
	sum += filterWeight * style.faults * varied()
	return append(upTo, sum, sum+style.actions)
}

// appendRandom appends the next steps of the mixture, or none if the harness does not allow them.
func (s *Search) appendRandom(steps []step.Step) []step.Step {
	upTo := s.run.upTo
	var next step.Step
	switch kind, _ := slices.BinarySearch(upTo, s.Float64()*upTo[len(upTo)-1]); kind {
	case len(upTo) - 1:
		return s.appendAction(steps, s.drawAction(), s.randomVictim())
	case len(upTo) - 2:
		next = s.drawFilter()
	default:
		next = s.drawEvent(kind)
	}
	if !s.allows(&next) {
		return steps
	}
	return append(steps, next)
}

func (s *Search) drawEvent(kind int) step.Step {
	bits := s.RNG.Next()
	next := s.world.Decode(sim.Event{Kind: kind, A: byte(bits), B: byte(bits >> 8), C: byte(bits >> 16)}, s.setup())
	switch {
	case next.Verb == step.Do:
		next.Args = s.drawArgs(next.Op)
	case next.Verb == step.Wait && s.run.hasty:
		next.Time = min(next.Time, s.timeouts(0.25))
	case !s.run.timed:
	case next.Crash.Before != step.NoCall: // nobody knows when it will come
		next.Crash.Restart = true
	case lasts(&next):
		next.Ends = true
		next.For = s.timeouts(s.scale(leastSpan, mostSpan))
	}
	return next
}

func (s *Search) drawArgs(op int) int {
	combinations := s.setup().Ops[op].Combinations()
	if s.run.args == 0 || s.chance(0.3) {
		return s.Intn(combinations)
	}
	return int(hashing.Mix(s.run.args+uint64(op)) % uint64(combinations))
}

// lasts reports whether a step begins a fault that another step has to end.
func lasts(s *step.Step) bool {
	switch s.Verb {
	case step.Postpone, step.Hold, step.Block, step.Partition, step.Pause:
		return true
	}
	return s.Verb == step.Kill && !s.Crash.Restart
}

// drawFilter returns a step that holds back or loses one kind of message for a while.
func (s *Search) drawFilter() step.Step {
	kinds := s.world.Kinds()
	if len(kinds) == 0 {
		return step.Step{}
	}
	all := step.AllOf(s.setup().Nodes)
	return step.Step{
		Verb:  oneOf(s.random, step.Postpone, step.Lose),
		Kind:  oneOf(s.random, kinds...),
		Nodes: oneOf(s.random, all, s.node(all)),
		To:    oneOf(s.random, all, s.node(all)),
		Ends:  true,
		For:   s.timeouts(2 * s.scale(leastSpan, mostSpan)),
	}
}

// allows reports whether the harness has the fault of a step, and the step can have an effect.
func (s *Search) allows(next *step.Step) bool {
	setup := s.setup()
	isLoop := next.Verb != step.Deliver && next.Nodes.Len() == 1 && next.Nodes == next.To
	return next.Verb != step.Nothing && !isLoop && next.Needs(setup.Nodes)&^setup.Faults == 0 && s.model.has(next)
}

// timeouts returns a multiple of the protocol's timeout, rounded up to a tenth of it so that scenarios read well.
func (s *Search) timeouts(n float64) time.Duration {
	tenth := (s.setup().Timeout / 10).Truncate(time.Millisecond)
	return tenth * time.Duration(1+10*n)
}
