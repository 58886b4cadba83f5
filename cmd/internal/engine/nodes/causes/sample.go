package causes

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Sample is runs of nodes that are near a failing one. The failing ones differ as much as they can, so that they
// share little but the cause. The passing ones differ as little as they can.
type Sample struct {
	Failing, Passing []trait.Run // the first failing run is that of the scenario
	Needed, Needless []int       // of the last MostSteps steps that act

	failing    []*run
	usualWaits []wire.Waiter // those of the passing runs
}

// MostSteps is [cause.MostSteps] for nodes, whose runs are cheaper.
const MostSteps = 20

// The bounds of a sample.
const (
	sampleRuns  = 120
	sampleTasks = 1_500_000        // a run that stalls may take a hundred thousand
	sampleTime  = 12 * time.Second // tasks differ in their cost too
)

// deeds returns the variant of a scenario that records what the nodes do. If the failing run has stalled, the recovery
// goes on for as long in a run that passes.
func deeds(s *scenario.Scenario, failing wire.Outcome) lab.Variant {
	x := &wire.Experiment{Sites: true}
	if stalls(failing) {
		x.Until = failing.Played.Recovering
		x.Requests = failing.Played.EndsWithRequests
	}
	return lab.Variant{Scenario: s, Experiment: x}
}

func stalls(o wire.Outcome) bool {
	return o.Facts != nil && o.Facts.Stalled && !o.Facts.Chained && o.Played != nil
}

// SampleOf returns the sample of a scenario, which is empty unless that fails with its own seed. If the lab stops,
// the sample has the runs so far.
func SampleOf(l *lab.Lab, s *scenario.Scenario) *Sample {
	sample := new(Sample)
	base := l.One(deeds(s, wire.Outcome{}))
	if !l.Same(base) || base.Played == nil {
		return sample
	}
	sample.failing = []*run{{outcome: base, scenario: s}}
	var passing []*wire.Played
	var runs, tasks int
	try := func(v *scenario.Scenario) (fails bool) {
		o := l.One(deeds(v, base))
		runs++
		switch {
		case o.Played == nil || o.Played.Refused != nil:
			return false
		case l.Same(o):
			sample.failing = append(sample.failing, &run{outcome: o, scenario: v})
		case o.Ending == wire.OK && len(o.Played.Excused) == 0:
			passing = append(passing, o.Played)
		}
		tasks += o.Played.Tasks
		return l.Same(o)
	}
	steps := slices.DeleteFunc(edit.Acting(s), func(i int) bool { return i >= len(base.Played.Acted) })
	steps = steps[max(len(steps)-MostSteps, 0):]
	for _, i := range steps {
		if try(edit.Without(s, i)) {
			sample.Needless = append(sample.Needless, i)
		} else if l.Err() == nil {
			sample.Needed = append(sample.Needed, i)
		}
	}
	random := rand.New(rand.NewPCG(0, 0))
	for began := time.Now(); runs < sampleRuns && tasks < sampleTasks && time.Since(began) < sampleTime && l.Err() == nil; {
		from := sample.failing[random.IntN(len(sample.failing))].scenario
		try(varied(from, steps, random))
	}

	phases := phasesOf(base)
	if n := len(sample.Needed); n > 0 {
		phases.FirstStep = sample.Needed[0]
		phases.LastStep = sample.Needed[n-1]
	}
	for _, r := range sample.failing {
		r.Run = trait.OfDeeds(r.outcome.Played, phases)
		sample.Failing = append(sample.Failing, r.Run)
	}
	for _, p := range passing {
		sample.Passing = append(sample.Passing, trait.OfDeeds(p, phases))
		sample.usualWaits = append(sample.usualWaits, p.Waiters...)
	}
	return sample
}

// varied returns a scenario with another seed, without one of some steps, or with other times or arguments there.
func varied(s *scenario.Scenario, steps []int, random *rand.Rand) *scenario.Scenario {
	choice := random.IntN(4)
	if choice == 0 || len(steps) == 0 {
		return edit.WithSeed(s, uint64(random.Uint32()))
	}
	i := steps[random.IntN(len(steps))]
	if choice == 1 {
		return edit.Without(s, i)
	}
	factor := []float64{0.05, 0.25, 0.5, 0.8, 1.25, 2, 4}[random.IntN(7)]
	scale := func(d *time.Duration) {
		if *d > 0 {
			*d = min(max(time.Duration(float64(*d)*factor).Round(time.Millisecond), time.Millisecond), scenario.MaxDuration)
		}
	}
	return edit.Steps(s, func(step *scenario.Step) {
		switch {
		case choice == 2 && len(step.Args) > 0: // an argument that is left out has its first value
			step.Args = step.Args.Without(step.Args[random.IntN(len(step.Args))].Name)
		case choice == 2 && (step.For > 0 || step.By > 0):
			scale(&step.For)
			scale(&step.By)
		case step.At > 0:
			scale(&step.At)
		case step.When != nil:
			step.When.Nth++
		default:
			step.At = time.Duration(factor * float64(100*time.Millisecond))
			step.Relative = true
			step.AtOnce = false
		}
	}, i)
}
