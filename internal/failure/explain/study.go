package explain

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// isFailure reports whether a run has the failure of the report.
func (r *Report) isFailure(o wire.Outcome) bool {
	if r.Scenario.Expect != "" {
		return repro.Expected(r.Scenario, o)
	}
	return o.FailsWith(r.Key)
}

// seeds returns how many runs each rate of the study gets: fewer if there are many rates.
func (r *Report) seeds(failing wire.Outcome) int {
	const few, clear = 2, 8 // see cause.Measure
	if len(edit.Acting(r.Scenario))+len(repro.ChangedSettings(failing.Played)) <= few {
		return r.Runs
	}
	return max(r.Runs/2, min(r.Runs, clear))
}

// isLong reports whether a scenario has too many moves to remove each in turn.
func isLong(s *scenario.Scenario) bool { return len(edit.Acting(s)) > cause.MostSteps }

// worthRemoving returns the steps that the study removes in turn. These are all steps that act, or in a long
// scenario only the steps around the largest rise of the chance of failure.
func (r *Report) worthRemoving() []int {
	steps := edit.Acting(r.Scenario)
	if !isLong(r.Scenario) {
		return steps
	}
	const around = 3
	decisive, largest := len(r.Scenario.Steps), 0
	for n := 1; n < len(r.Chances); n++ {
		if rise := r.Chances[n] - r.Chances[n-1]; rise > largest {
			decisive, largest = n, rise
		}
	}
	i, _ := slices.BinarySearch(steps, decisive)
	i = min(max(i, around), len(steps)-around)
	return steps[i-around : i+around]
}

// neededFaults returns the faults that the failure needs, the last one first. If no fault is clearly needed,
// it returns the faults without which the failure has not been seen.
func (r *Report) neededFaults() (steps []int) {
	for _, clear := range []bool{true, false} {
		for _, n := range slices.Backward(r.Study.Needs) {
			if n.Step >= 0 && edit.IsFault(r.Scenario.Steps[n.Step]) && (n.Needed || !clear && n.Without.Hits == 0) {
				steps = append(steps, n.Steps()...)
			}
		}
		if len(steps) > 0 {
			break
		}
	}
	return steps
}

// A sample holds the runs that are compared. A run counts as failing or passing by the outcome of its census,
// because recording the visits may change a run.
type sample struct {
	*Report
	lab              *lab.Lab
	failing, passing []trait.Run
	missed           []trait.Run  // passing runs in which a trigger never came
	want             int          // how many failing runs, and how many passing runs, are wanted
	latest           *wire.Played // the latest of the failing runs
	tried            map[string]bool
}

// significantRuns is how many failing runs, and how many passing runs, it takes for a difference to be
// significant.
const significantRuns = 4

// compare finds the traits that failing runs share and the nearest passing runs lack. It uses the runs of the
// study, and the continuations of the run that the report shows.
func (r *Report) compare(l *lab.Lab, drawn wire.Outcome, continuations []lab.Variant) {
	l.Doing = "comparing failing and passing runs"
	s := &sample{Report: r, lab: l, want: max(r.Runs*2/5, min(r.Runs, significantRuns)), tried: map[string]bool{}}
	s.take([]*scenario.Scenario{r.Scenario}, &s.failing, 1)
	r.OtherRun = len(s.failing) == 0 || drawn.Played == nil || s.latest.Hash != drawn.Played.Hash
	r.NearRun = r.OtherRun && len(s.failing) > 0 && drawn.Played != nil && slices.EqualFunc(s.latest.Acted, drawn.Played.Acted, withinDrift)
	seeds := r.Study.Rate.Hits
	if seeds < s.want/2 {
		further := s.furtherSeeds(s.want/2 - seeds)
		seeds += len(further)
		s.take(further, &s.failing, s.want)
	}
	s.take(r.Study.Failing[:min(len(r.Study.Failing), 1+r.Study.Rate.Hits)], &s.failing, s.want)
	// The failing runs should differ much from each other, and the passing runs should differ little from
	// them.
	failing, passing := s.byOutcome(continuations)
	failing = slices.Concat(failing, r.Study.Failing)
	s.take(failing[:min(len(failing), s.want+2)], &s.failing, s.want)
	r.Alike = 2*(1+seeds) < len(s.failing)
	if r.Alike {
		slices.Reverse(passing)
		s.take(passing[:min(len(passing), s.want)], &s.passing, s.want)
	}
	near, far := s.byDistance(r.Study.Passing)
	s.take(lab.Spread(near, s.want), &s.passing, s.want)
	s.take(s.shifted(), &s.passing, s.want)
	s.take(lab.Spread(far, s.want/2+1), &s.passing, 2*s.want)
	if len(s.passing) == 0 {
		s.passing = s.missed
	}
	if len(s.failing) == 0 {
		return
	}
	r.Shared, r.Failing, r.Passing = trait.Contrast(s.failing, s.passing), len(s.failing), len(s.passing)
	r.Moments = r.lastMoments(s.failing[0].Moments)
}

// take makes a census of each input in turn, until list has enough runs.
func (s *sample) take(inputs []*scenario.Scenario, list *[]trait.Run, enough int) {
	for _, input := range inputs {
		text := string(input.Format())
		if len(*list) >= enough || s.tried[text] {
			continue
		}
		s.tried[text] = true
		switch o := s.lab.Census(input); {
		case o.Played == nil, o.Played.Refused != nil:
		case s.isFailure(o):
			if len(s.failing) < s.want { // the first are the most diverse
				s.failing, s.latest = append(s.failing, trait.Of(o)), o.Played
			}
		case o.Fault != wire.OK:
		case o.Played.Missed != nil:
			s.missed = append(s.missed, trait.Of(o))
		default:
			s.passing = append(s.passing, trait.Of(o))
		}
	}
}

// furtherSeeds returns up to n copies of the scenario, with further seeds that make it fail. Runs with one
// seed share much that has nothing to do with their failure.
func (s *sample) furtherSeeds(n int) (found []*scenario.Scenario) {
	all := lab.Series(2*s.Runs, func(i int) lab.Variant { return lab.Variant{Scenario: lab.Further.Of(s.Scenario, i)} })
	for wave := range slices.Chunk(all, repro.Lanes()) {
		failing, _ := s.byOutcome(wave)
		found = append(found, failing...)
		if len(found) >= n {
			return found[:n]
		}
	}
	return found
}

// byOutcome returns the scenarios of the variants that have the failure, and of those that pass.
func (s *sample) byOutcome(variants []lab.Variant) (failing, passing []*scenario.Scenario) {
	for i, o := range s.lab.Run(variants...) {
		if s.isFailure(o) {
			failing = append(failing, variants[i].Scenario)
		} else if o.Fault == wire.OK {
			passing = append(passing, variants[i].Scenario)
		}
	}
	return failing, passing
}

// byDistance divides inputs into those that have all moves and settings of the scenario, and the others.
func (s *sample) byDistance(inputs []*scenario.Scenario) (near, far []*scenario.Scenario) {
	for _, input := range inputs {
		if len(input.Set) == len(s.Scenario.Set) && slices.EqualFunc(input.Steps, s.Scenario.Steps, sameAction) {
			near = append(near, input)
		} else {
			far = append(far, input)
		}
	}
	return near, far
}

func sameAction(a, b scenario.Step) bool { return a.Action.String() == b.Action.String() }

// shifts are the times by which a fault is moved, to find passing runs that have it too.
var shifts = []time.Duration{
	3 * time.Millisecond, -3 * time.Millisecond, 30 * time.Millisecond, -30 * time.Millisecond, 130 * time.Millisecond, -130 * time.Millisecond,
	450 * time.Millisecond, -450 * time.Millisecond, 1300 * time.Millisecond, -1300 * time.Millisecond, 3700 * time.Millisecond, -3700 * time.Millisecond,
	11 * time.Second, -11 * time.Second,
}

// shifted returns the failing run with one of its needed faults at other times.
func (s *sample) shifted() (inputs []*scenario.Scenario) {
	steps := s.neededFaults()
	for _, by := range shifts {
		for _, i := range steps[:min(len(steps), 2)] {
			if c := edit.Shifted(s.Scenario, by, i); c != nil {
				inputs = append(inputs, c)
			}
		}
	}
	return lab.Spread(inputs, 2*s.want)
}

// mostMoments is the most moments that a report has.
const mostMoments = 2

// lastMoments returns the last moments of the faults that the failure needs. If it needs none, they are the
// moments at which machines ended by themselves.
func (r *Report) lastMoments(all []trait.Moment) []trait.Moment {
	steps := r.neededFaults()
	if len(steps) == 0 {
		steps = []int{-1}
	}
	all = slices.DeleteFunc(slices.Clone(all), func(m trait.Moment) bool { return len(m.Last) == 0 || !slices.Contains(steps, m.Step) })
	return all[max(0, len(all)-mostMoments):]
}
