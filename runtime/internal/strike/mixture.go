//go:build go1.26

package strike

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/hashing"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A mixture says how a run draws its random steps. Each run has its own mixture, as in swarm testing: a run that lacks
// some kinds of step and has many of another kind reaches states that an average run never does.
type mixture struct {
	// cumulative has the running sums of the weights of all choices. There is one choice for each kind of event, then
	// one for a filter (see drawFilter), and last one for an action (see action.go).
	cumulative []float64

	timed      bool    // each fault has a duration; otherwise it lasts until a random step ends it
	argsSeed   uint64  // selects the arguments that most calls of an operation get; 0 if all are random
	strikeRate float64 // the intended number of strikes per task of a node
	crashing   bool    // actions have many crashes
	hasty      bool    // all waits are short
}

// A style has a factor for the weights of each class of steps.
type style struct {
	ordering float64 // steps that deliver single messages or advance single clocks
	faults   float64 // steps that begin a fault
	repairs  float64 // steps that end a fault
	actions  float64 // actions at random moments
}

// filterWeight is the weight of a filter, on the same scale as the weights of the kinds of event in package step.
const filterWeight = 4

// drawMixture chooses among three types of run. A striking run acts at the visits of states. A noisy run has many
// random faults. A calm run mostly lets time pass, so that the protocol advances between its random actions.
func (s *Search) drawMixture() mixture {
	m := mixture{
		timed:    true,
		hasty:    s.chance(hastyShare),
		crashing: s.chance(crashingShare),
		argsSeed: oneOf(s.random, 0, s.RNG.Next(), s.RNG.Next()),
	}
	style := style{ordering: oneOf(s.random, 0, 0.3), faults: calmFaults, repairs: calmFaults}
	switch {
	case s.visits > 0 && s.chance(strikingShare):
		m.strikeRate = s.logUniform(leastStrikes, mostStrikes)
		if s.seeksStates() {
			m.strikeRate *= goalStrikes
		}
		// If a typical run visits few states, random actions have to lead the nodes to more.
		hasFewStates := s.commonWeight < mostCommon
		if hasFewStates && s.chance(0.5) {
			style.actions = s.logUniform(1, 24)
		}
	case s.chance(noisyShare):
		m.timed = s.chance(0.5)
		style.ordering = oneOf(s.random, 0, 0.3, 1, 3)
		style.faults = s.logUniform(0.1, 3)
		if !m.timed {
			style.repairs = style.faults
		}
	default:
		style.actions = s.logUniform(leastActions, mostActions)
	}
	m.cumulative = s.drawWeights(style)
	return m
}

// drawWeights returns the cumulative weights of a mixture. Most kinds of step get a random factor beside the style's,
// which may be 0 and so leave the kind out of the run.
func (s *Search) drawWeights(style style) []float64 {
	kinds := s.world.Format.Kinds
	randomFactor := func() float64 { return oneOf(s.random, 0, 0.25, 1, 4) }
	callFactor := s.logUniform(0.3, 2)
	opShare := oneOf(s.random, 0.25, 0.5, 1, 1) // the share of the operations that the run calls

	cumulative := make([]float64, 0, len(kinds)+2)
	sum := 0.0
	for i, kind := range kinds {
		weight := float64(kind.Weight)
		switch step.VerbOf(i) {
		case step.Wait: // a wait delivers all messages, so a run that orders them itself needs fewer waits
			sum += 3 * weight / (1 + 4*style.ordering)
		case step.Advance, step.Deliver:
			sum += weight * style.ordering * randomFactor()
		case step.Release, step.Heal, step.Resume, step.Start: // never left out, so that faults can end
			sum += weight * style.repairs * max(randomFactor(), 0.25)
		case step.Do:
			if s.chance(opShare) {
				sum += weight * callFactor / opShare
			}
		default:
			sum += weight * style.faults * randomFactor()
		}
		cumulative = append(cumulative, sum)
	}
	sum += filterWeight * style.faults * randomFactor()
	cumulative = append(cumulative, sum)
	sum += style.actions
	return append(cumulative, sum)
}

// appendRandom appends the next steps of the mixture, or none if the harness does not allow them.
func (s *Search) appendRandom(steps []step.Step) []step.Step {
	cumulative := s.run.cumulative
	filterChoice := len(cumulative) - 2
	actionChoice := len(cumulative) - 1
	total := cumulative[actionChoice]
	choice, _ := slices.BinarySearch(cumulative, s.Float64()*total)
	var next step.Step
	switch choice {
	case actionChoice:
		return s.appendAction(steps, s.drawAction(), s.randomVictim())
	case filterChoice:
		next = s.drawFilter()
	default:
		next = s.drawEvent(choice)
	}
	if !s.allows(&next) {
		return steps
	}
	return append(steps, next)
}

// drawEvent decodes an event of a kind from random bytes, and adapts its step to the mixture.
func (s *Search) drawEvent(kind int) step.Step {
	bits := s.RNG.Next()
	next := s.world.Decode(sim.Event{Kind: kind, A: byte(bits), B: byte(bits >> 8), C: byte(bits >> 16)}, s.setup())
	switch {
	case next.Verb == step.Do:
		next.Args = s.drawArgs(next.Op)
	case next.Verb == step.Wait && s.run.hasty:
		next.Time = min(next.Time, s.timeouts(0.25))
	case s.run.timed && next.Crash.Before != step.NoCall: // a crash that waits for a call cannot have a duration
		next.Crash.Restart = true
	case s.run.timed && lasts(&next):
		next.Ends = true
		next.For = s.timeouts(s.logUniform(leastSpan, mostSpan))
	}
	return next
}

// drawArgs returns arguments for an operation. With an argsSeed most calls get the same arguments, so that they meet,
// for example, on one key.
func (s *Search) drawArgs(op int) int {
	combinations := s.setup().Ops[op].Combinations()
	if s.run.argsSeed == 0 || s.chance(0.3) {
		return s.Intn(combinations)
	}
	return int(hashing.Mix(s.run.argsSeed+uint64(op)) % uint64(combinations))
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
		For:   s.timeouts(2 * s.logUniform(leastSpan, mostSpan)),
	}
}

// allows reports whether the harness has the fault of a step, and the step can have an effect.
func (s *Search) allows(next *step.Step) bool {
	setup := s.setup()
	isLoop := next.Verb != step.Deliver && next.Nodes.Len() == 1 && next.Nodes == next.To
	if next.Verb == step.Nothing || isLoop {
		return false
	}
	isTurnedOff := next.Needs(setup.Nodes)&^setup.Faults != 0
	return !isTurnedOff && s.model.has(next)
}

// timeouts returns a multiple of the protocol's timeout, rounded up to a tenth of it so that scenarios read well.
func (s *Search) timeouts(n float64) time.Duration {
	tenth := (s.setup().Timeout / 10).Truncate(time.Millisecond)
	return tenth * time.Duration(1+10*n)
}
