package explain

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// isFailure reports whether a run has the failure of the report.
func (r *Report) isFailure(o wire.Outcome) bool {
	if r.Scenario.Expect != "" {
		return rules.Expected(r.Scenario, o)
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

// isLong reports whether a scenario has too many steps to remove each in turn.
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

// study adds what the failure of a cluster needs with other seeds.
func (r *Report) study(l *lab.Lab, failing wire.Outcome, opt Options) (err error) {
	if opt.Runs == 0 && isLong(r.Scenario) {
		r.Runs /= 2
	}
	if err := r.measureSteps(l); err != nil {
		return err
	}
	r.Study, err = cause.Measure(l, r.Scenario, r.seeds(failing), r.worthRemoving())
	if err != nil {
		return err
	}
	r.Summary = append(r.summarize(), r.Summary...)
	return nil
}
