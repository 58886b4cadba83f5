//go:build go1.27

package executor

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/near"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// survey returns what a scenario and its probe pass.
func (e *editor) survey(s *scenario.Scenario) (survey near.Survey, err error) {
	survey.KeepsLocks = e.OneProcess
	survey.Usage = new(scope.Usage)
	if survey.Passed, err = e.placesOf(s, survey.Usage); err != nil {
		return survey, err
	}
	probe := near.NewProbe(s, e.Spec.Scope())
	if probe == nil {
		return survey, nil
	}
	passed, err := e.placesOf(probe.Scenario, survey.Usage)
	survey.Reach = probe.Reach(passed)
	if len(passed) <= len(probe.Steps) {
		survey.Fatal = probe
	}
	return survey, err
}

// placesOf plays a scenario with a pause at each step. It returns the states and sites that have come before each
// step, and soon after the last, and adds to a usage. The run counts for nothing else.
func (e *editor) placesOf(s *scenario.Scenario, usage *scope.Usage) (passed [][]*feature.Feature, err error) {
	const aftermath = 2 * time.Second
	j := &compiled.Job{Scenario: s.Clone(), Written: true}
	j.Scenario.Watch, j.Scenario.Views = true, []string{view.None}
	if len(s.Steps) < scenario.MaxSteps {
		j.Scenario.Steps = append(j.Scenario.Steps, scenario.Step{At: aftermath, Relative: true, For: scenario.Open})
	}
	if mistake := j.Compile(e.Variants); mistake != nil {
		return nil, mistake
	}
	for i := range j.Scenario.Steps {
		j.Steps[i].Pause = true
	}
	table := feature.New(feature.Config{Topics: topics(""), Sites: probe.Sites(), Guesses: len(probe.Functions()), Code: true, Symptoms: true, Blind: true})
	wants := &monitor.Wants{Known: &table.Known}
	e.request.Alive(j.Scenario.Format())
	if e.current, err = e.begin(j, func(b *control.Block) { b.Want(wants) }); err != nil {
		return nil, err
	}
	x := e.current
	defer func() { e.current = nil }()
	for {
		paused, err := x.wait()
		if err != nil {
			return nil, err
		}
		if len(passed) < j.Length && (!paused || x.block.Status.Step == len(passed)) {
			var stop generate.Stop
			e.observe(&stop)
			usage.Add(&stop.Usage)
			passed = append(passed, table.Places(&x.block.Monitor, stop.Sites))
			x.block.Want(wants)
		}
		if !paused {
			e.surveyed += costOf(e.head, false) + generate.FixedCost
			return passed, e.clear()
		}
		x.block.Script.EndsAtPause = len(passed) == j.Length // it needs no recovery
		x.advance(nil)
		x.resume()
	}
}
