//go:build go1.27

package compiled

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/schedule"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Job is an input, ready to run.
type Job struct {
	*Script
	Cluster  *spec.Spec // with the scenario's settings
	Scenario *scenario.Scenario
	Event    func(at time.Duration) int // the one that is current at some time
	Written  bool                       // the input is the text of the scenario

	Experiment *wire.Experiment // may be nil
}

// Prepare reads an input: a schedule, or the text of a scenario.
func Prepare(v *spec.Variants, input []byte) (*Job, *scenario.Error) {
	j := &Job{Event: func(time.Duration) int { return 0 }, Written: scenario.Is(input)}
	var err error
	if j.Written {
		j.Scenario, err = scenario.Parse(input)
		if mistake, ok := errors.AsType[*scenario.Error](err); ok {
			return j, mistake
		}
	} else if j.Scenario, j.Event, err = schedule.Convert(v, input); err != nil {
		return j, scenario.Pos{}.Errorf("%v", err)
	}
	return j, j.Compile(v)
}

// Compile looks up the settings and names of the job's scenario.
func (j *Job) Compile(v *spec.Variants) (mistake *scenario.Error) {
	if j.Scenario.IsForNodes() {
		return j.Scenario.PosOf("scenario", "").Errorf("the scenario is for nodes, and this harness is a cluster of servers (write: %s)",
			scenario.ForCluster.FirstLine())
	}
	if j.Scenario.Build.Race && !(probe.Run{}).Race() {
		return scenario.Pos{Line: 1, Col: 1}.Errorf("it needs the race detector (build with -race)")
	}
	if j.Cluster, mistake = Variant(v, j.Scenario.Set); mistake == nil {
		j.Script, mistake = Compile(j.Cluster, j.Scenario)
	}
	return mistake
}

// PrefixKeys returns, for each step, a hash of all that a run depends on until its cue has come.
func (j *Job) PrefixKeys() []string {
	settings, h := j.Settings, sha256.New()
	settings.Until, settings.Views = 0, 0 // are read after the last step
	fmt.Fprintln(h, settings, j.Scenario.Date)
	for _, step := range j.Scenario.Steps {
		if fault.Actions[step.Verb].Has(fault.AtStart) {
			fmt.Fprintln(h, step.Target)
		}
	}
	keys := make([]string, len(j.Scenario.Steps))
	for i, step := range j.Scenario.Steps {
		cue := scenario.Step{At: step.At, Relative: step.Relative}
		if step.When != nil && !step.When.Window() {
			if cue.When = step.When; step.When.On.Kind == scenario.Peer {
				cue.Seed = step.Seed
			}
		}
		fmt.Fprintln(h, cue, cue.Seed, step.Achieved)
		keys[i] = string(h.Sum(nil))
		fmt.Fprintln(h, step, step.Seed)
	}
	return keys
}
