//go:build go1.27

package near

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// MaxEdits bounds the single edits of a scenario. Those with the least weight are left out.
const MaxEdits = 10000

// longest is how long an edit lets a fault or a pause last. A longer one is an outage, which a harness may rule out.
const longest = 4 * time.Second

// gap is the time between a new step and the one before.
const gap = 20 * time.Millisecond

// A Survey is what a run of the scenario has shown.
type Survey struct {
	Acted  []time.Duration      // when each step has acted, as far as the run got
	Failed []int                // the steps whose request has returned an error
	Passed [][]*feature.Feature // the states and sites that have come before each step, and after the last
	Reach  []float64            // of its [Probe], or nil
	Fatal  *Probe               // the probe, if its run has ended before its last step

	Usage *scope.Usage // by the scenario and its probe, or nil if that is not known

	KeepsLocks bool // a mutex may outlast a crash, since the machines share their memory
}

// A Neighborhood is a scenario and its edits.
type Neighborhood struct {
	Edits Edits // the most promising first

	base    *scenario.Scenario
	cluster *scope.Spec
	survey  Survey
	times   map[*feature.Feature]float64 // before how many steps each has come
	trouble int                          // the first step that has not acted or whose request has failed, or -1

	named map[string]*Edit
	floor float64 // lighter edits are beyond the limit
}

// Of returns the neighborhood of a scenario in a cluster with its settings.
func Of(s *scenario.Scenario, c *scope.Spec, survey Survey) *Neighborhood {
	n := &Neighborhood{base: Checked(s), cluster: c, survey: survey, trouble: -1, named: map[string]*Edit{}}
	if len(survey.Failed) > 0 {
		n.trouble = survey.Failed[0]
	} else if len(survey.Acted) < len(s.Steps) {
		n.trouble = len(survey.Acted)
	}
	n.times = map[*feature.Feature]float64{}
	for _, passed := range survey.Passed {
		for _, f := range passed {
			n.times[f]++
		}
	}
	n.retime()
	n.changeHeader()
	for i := 0; i <= len(s.Steps); i++ {
		n.addRequests(i)
		n.addFaults(i)
		n.addAtStates(i)
		if i < len(s.Steps) {
			n.changeStep(i)
		}
	}
	n.addEverywhere()
	if p := survey.Fatal; p != nil { // as an edit it is checked, and its failure is reported
		const first = 1000
		n.add(Edit{Kind: addedRequest, weight: first, to: len(s.Steps), with: p.Steps}, "call each operation once, without faults")
	}
	n.order()
	return n
}

// Checked returns a copy of a scenario that makes views, if its harness has them.
func Checked(s *scenario.Scenario) *scenario.Scenario {
	s = s.Clone()
	if slices.Equal(s.Views, []string{view.None}) {
		s.Views = nil
	}
	return s
}

// retime makes the times of the steps relative, so that a new step moves the later ones. It also shortens the
// wait for a trigger, since many edits keep one from coming.
func (n *Neighborhood) retime() {
	s, acted, timeout := n.base, n.survey.Acted, longest
	for i := range acted {
		waited := acted[i]
		if i > 0 {
			waited -= acted[i-1]
		}
		switch step := &s.Steps[i]; {
		case step.When != nil && 2*waited > timeout:
			timeout = (2 * waited).Round(time.Second)
		case step.When == nil && !step.Relative && i > 0:
			step.At, step.Relative = waited.Round(100*time.Microsecond), true
		}
	}
	s.Timeout = cmp.Or(s.Timeout, timeout)
}

// placeWeight returns the factor for an edit at a step or just before it. If a step has had trouble, what it
// lacks is likely to come before it.
func (n *Neighborhood) placeWeight(i int) float64 {
	switch {
	case i > len(n.survey.Acted): // no run gets there, unless another edit helps
		return 0.01
	case i == n.trouble:
		return 3
	case i < n.trouble:
		return 1.5
	}
	return 1
}

// timed returns a new step that comes some time after step i-1. A new first step waits for the servers.
func (n *Neighborhood) timed(i int, after time.Duration, a scenario.Action) scenario.Step {
	if i > 0 {
		return scenario.Step{At: after, Relative: true, Action: a}
	}
	start := n.cluster.Startup + after
	if steps := n.base.Steps; len(steps) > 0 && steps[0].When == nil {
		start = max(start, steps[0].At)
	}
	return scenario.Step{At: start, Action: a}
}

// isFixed reports whether no edit may change, copy, move or remove a step. A correct system may fail if a
// machine skips a version, if calls come after a view, or after a longer outage.
func isFixed(s *scenario.Step) bool {
	return fault.Actions[s.Verb].Name == fault.Version || s.Verb == scenario.View || s.When.Window() || s.Outage || s.For == scenario.Ever
}

// Draw draws so many edits by their weights, no two of which overlap.
func (n *Neighborhood) Draw(r *mutate.RNG, count int) (drawn Edits) {
	for ; count > 0; count-- {
		free := slices.DeleteFunc(slices.Clone(n.Edits), func(e *Edit) bool { return slices.ContainsFunc(drawn, e.overlaps) })
		next := feature.Draw(r, free, func(e *Edit) float64 { return e.weight })
		if next != nil {
			drawn = append(drawn, next)
		}
	}
	return drawn
}
