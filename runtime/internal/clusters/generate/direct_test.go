//go:build go1.27

package generate_test

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestOnlyASuspicionThatNamesAFaultHasDirectTrials(t *testing.T) {
	for place, want := range map[probe.ID]bool{probe.PlacePartition: true, probe.PlaceStart: true, probe.PlaceRequest: false, 0: false} {
		p := climber(t, testcluster.Store(), feature.Topic{Stage: new(probe.Stage)}, feature.Topic{Stage: &probe.Stage{Place: place}})
		if got := generate.CanBeDirect(p.Table, "x"); got != want {
			t.Errorf("with a stage at the place %d, got %v", place, got)
		}
	}
}

func TestADirectTrialBeginsWithTheLongFaultOfItsStage(t *testing.T) {
	const lasts = 20 * time.Second
	model := testcluster.Store()
	model.Spec.LongestOutage = 2 * lasts
	p := climber(t, model, feature.Topic{Stage: &probe.Stage{Place: probe.PlacePartition, Where: equals(probe.TermNode, "c")}})
	for range 10 {
		steps := p.play(generate.Base{}.Trial(trial.Order{Direct: "x", Lasts: lasts}, &model.Spec)).Scenario.Steps
		for is(scenario.Wait, scenario.Do)(steps[0]) { // until the servers work
			steps = steps[1:]
		}
		if s := steps[0]; s.Verb != scenario.Partition || s.Target.Names[0] != "c" || s.For != lasts || !s.Outage {
			t.Errorf("the first fault is %v", s.Action)
		}
	}
}
