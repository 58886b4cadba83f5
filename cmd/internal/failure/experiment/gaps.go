package experiment

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// gaps has the faults that the failure may need and that no experiment has examined, each with the reason.
//
// Twins that move one step also change when it comes relative to the others. If the bug is where an unexamined step
// acts, they differ for that reason alone, and would confirm a cause in unrelated code.
type gaps map[int]string

// harmless are the verbs whose steps inject no fault, so that leaving such a step out is all there is to examine.
var harmless = []scenario.Verb{scenario.Do, scenario.View, scenario.Heal, scenario.Start, scenario.Release, scenario.Resume, scenario.Deliver}

// Add notes why a step is unexamined, unless it needs no examination.
func (g gaps) Add(s *scenario.Scenario, step int, why string) {
	if !slices.Contains(harmless, s.Steps[step].Verb) {
		g[step] = why
	}
}

// addUncovered adds the needed steps for whose verb there is no examination.
func (g gaps) addUncovered(s *scenario.Scenario, needed []int, covered []scenario.Verb) {
	for _, i := range needed {
		verb := s.Steps[i].Verb
		if !slices.Contains(covered, verb) {
			g.Add(s, i, fmt.Sprintf("there is no experiment for %v", verb))
		}
	}
}

// AddUntested adds the steps before some index that were not even left out, because the scenario is long.
func (g gaps) AddUntested(s *scenario.Scenario, before int) {
	for _, i := range edit.Acting(s) {
		if i < before {
			g.Add(s, i, "the scenario is too long (ijongo minimize shrinks it)")
		}
	}
}

// withhold makes suspects of the confirmed causes if there are gaps, and says why.
func (g gaps) withhold(d *Diagnosis) {
	if len(g) == 0 || len(d.Confirmed()) == 0 {
		return
	}
	for i := range d.Causes {
		d.Causes[i].Confirmed = false
	}
	last := slices.Max(slices.Collect(maps.Keys(g)))
	d.Controls = append(d.Controls, fmt.Sprintf("The cause may lie in step %d, which was not examined: %s.", last, g[last]))
}
