//go:build go1.27

package strike

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A mixture says how a run draws its random steps. Each run has its own mixture, as in swarm testing: a run that lacks
// some kinds of step and has many of another kind reaches states that an average run never does.
type mixture struct {
	// cumulative has the running sums of the weights of all choices. There is one choice for each kind of event, then
	// one for a fault of a callback or a disk (see drawTrouble), one for a filter (see drawFilter), and last one for an
	// action (see action.go).
	cumulative []float64

	timed      bool    // a fault from drawEvent has a duration; otherwise it lasts until a step ends it
	argsSeed   uint64  // selects the arguments that most calls of an operation get; 0 if all are random
	strikeRate float64 // the intended number of strikes per task of a node
	crashing   bool    // actions have many crashes
	hasty      bool    // all waits are short

	hasFavorites bool // most actions repeat parts of these:
	favorites    [3]action

	lying lying // zero in a run without faulty nodes

	resetChance float64 // that a random step resets connections

	// The intended numbers of strikes in the run at locks and channels, and at callbacks; see places.go.
	pointStrikes, callbackStrikes float64
	strikesAccesses               bool
}

// accessStrikes returns the intended number of strikes at accesses.
func (m *mixture) accessStrikes() float64 {
	if m.strikesAccesses {
		return m.pointStrikes
	}
	return 0
}

// A style has a factor for the weights of each class of steps.
type style struct {
	ordering float64 // steps that deliver single messages or advance single clocks
	faults   float64 // steps that begin a fault
	repairs  float64 // steps that end a fault
	actions  float64 // actions at random moments
}

// These weights are on the same scale as those of the kinds of event in package course.
const (
	filterWeight   = 4
	diskWeight     = 4
	callbackWeight = 8 // as for an operation, whatever the style, because the harness has asked for these faults
)

// drawMixture chooses among three types of run. A striking run acts at the visits of states. A noisy run has many
// random faults. A calm run mostly lets time pass, so that the protocol advances between its random actions.
// Strikes is the chance of a striking run, once the search knows a state.
func (s *Search) drawMixture(strikes float64) mixture {
	m := mixture{
		timed:    true,
		hasty:    s.chance(hastyShare),
		crashing: s.chance(crashingShare),
		argsSeed: oneOf(s.random, 0, s.RNG.Next(), s.RNG.Next()), // a third of the runs have no seed
	}
	style := style{ordering: oneOf(s.random, 0, 0.3), faults: calmFaults, repairs: calmFaults}
	knowsStates := s.visits > 0
	switch {
	case knowsStates && s.chance(strikes): // a striking run
		m.strikeRate = s.logUniform(leastStrikes, mostStrikes)
		if s.seeksStates() {
			m.strikeRate *= goalStrikes
		}
		// If a typical run visits few states, random actions have to lead the nodes to more.
		hasFewStates := s.weightPerRun < mostStatesPerRun
		if hasFewStates && s.chance(0.5) {
			style.actions = s.logUniform(1, 24)
		}
	case s.chance(noisyShare): // a noisy run
		m.timed = s.chance(0.5)
		style.ordering = oneOf(s.random, 0, 0.3, 1, 3)
		style.faults = s.logUniform(0.1, 3)
		if !m.timed { // faults do not end by themselves, so repairs have to keep up with them
			style.repairs = style.faults
		}
	default: // a calm run
		style.actions = s.logUniform(leastActions, mostActions)
	}
	if s.uses.favorites && s.chance(favoringShare) {
		m.hasFavorites = true
		for i := range m.favorites {
			m.favorites[i] = s.drawParts()
		}
	}
	m.cumulative = s.drawWeights(style)
	if s.world.Learned.HasConns && s.chance(resetShare) {
		m.resetChance = s.logUniform(0.005, 0.1)
	}
	if s.world.Scheduler != nil && s.chance(delayingShare) {
		m.pointStrikes = s.logUniform(leastPlaceStrikes, mostPlaceStrikes)
		m.strikesAccesses = s.world.Places.HasAccesses && s.chance(accessShare)
	}
	if len(s.world.Places.Callbacks) > 0 && s.chance(delayingShare) {
		m.callbackStrikes = s.logUniform(leastPlaceStrikes, mostPlaceStrikes/4)
	}
	return m
}

// drawWeights returns the cumulative weights of a mixture. Most kinds of step get a random factor beside the style's,
// which may be 0 and so leave the kind out of the run.
func (s *Search) drawWeights(style style) []float64 {
	kinds := s.world.Harness.Layout.Kinds
	randomFactor := func() float64 { return oneOf(s.random, 0, 0.25, 1, 4) }
	callFactor := s.logUniform(0.3, 2)
	opShare := oneOf(s.random, 0.25, 0.5, 1, 1) // the share of the operations that the run calls

	cumulative := make([]float64, 0, len(kinds)+3)
	sum := 0.0
	for i, kind := range kinds {
		weight := float64(kind.Weight)
		switch course.VerbOf(i) {
		case nemesis.Wait: // a wait delivers all messages, so a run that orders them itself needs fewer waits
			sum += 3 * weight / (1 + 4*style.ordering)
		case nemesis.Advance, nemesis.Deliver:
			sum += weight * style.ordering * randomFactor()
		case nemesis.Release, nemesis.Heal, nemesis.Resume, nemesis.Start: // never left out, so that faults can end
			sum += weight * style.repairs * max(randomFactor(), 0.25)
		case nemesis.Do:
			if s.chance(opShare) {
				sum += weight * callFactor / opShare // the remaining operations make up for the omitted operations
			}
		default: // a fault
			sum += weight * style.faults * randomFactor()
		}
		cumulative = append(cumulative, sum)
	}
	switch {
	case len(s.world.Places.Callbacks) > 0:
		sum += callbackWeight * oneOf(s.random, 0, 0.25, 1, 2)
	case s.world.Scheduler != nil:
		sum += diskWeight * style.faults * randomFactor()
	}
	cumulative = append(cumulative, sum)
	sum += filterWeight * style.faults * randomFactor()
	cumulative = append(cumulative, sum)
	sum += style.actions
	return append(cumulative, sum)
}
