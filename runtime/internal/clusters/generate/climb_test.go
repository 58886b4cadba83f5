//go:build go1.27

package generate_test

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

var climbing = generate.Profile{Scenes: scenes(generate.Climb), Suspicion: "x", Length: 1, Requests: true, Faultless: true}

// climber returns a player for a suspicion whose stages the model never passes.
func climber(t *testing.T, model *testcluster.Cluster, stages ...feature.Topic) player {
	model.Staged = true
	p, features := newPlayer(t, model), model.Features()
	for i, stage := range stages {
		stage.Name, stage.Suspicion, stage.Passed, stage.Weight, stage.Written = "x/"+string(rune('1'+i)), "x", 1+i, 1, true
		features.Topics = append(features.Topics, stage)
	}
	p.Table = feature.New(features)
	return p
}

// equals returns the condition that the node or the first value of a passage is a text.
func equals(operand probe.TermOp, text string) []probe.Part {
	return []probe.Part{{Op: probe.TermEqual, Args: []probe.Term{{Op: operand}, {Op: probe.TermConst, N: probe.TextValue(text)}}}}
}

// share returns which part of the steps that are of some kind have a property.
func share(steps []scenario.Step, isOfKind, has func(scenario.Step) bool) float64 {
	all := ordered.Filter(steps, isOfKind)
	return float64(len(ordered.Filter(all, has))) / float64(max(1, len(all)))
}

func is(verbs ...scenario.Verb) func(scenario.Step) bool {
	return func(s scenario.Step) bool { return slices.Contains(verbs, s.Verb) }
}

func TestAClimbMakesTheRequestOfItsStage(t *testing.T) {
	stage := &probe.Stage{Place: probe.PlaceRequest, Parts: equals(probe.TermValue, "Tag"), Where: equals(probe.TermNode, "c")}
	steps := stepsOf(climber(t, testcluster.Store(), feature.Topic{Stage: stage}).draw(20, climbing))
	isNamed := func(s scenario.Step) bool { return s.Name == "Tag" && s.Target.Names[0] == "c" }
	if got := share(steps, is(scenario.Do), isNamed); got < 0.15 { // it is one of 36 pairs of an operation and a server
		t.Errorf("%.2f of the requests are Tag on c", got)
	}
}

func TestAClimbPrefersTheArgumentsThatItsStageMentions(t *testing.T) {
	words := map[string]bool{"mode": true, "safe": true, "note": false}
	steps := stepsOf(climber(t, testcluster.Store(), feature.Topic{Stage: new(probe.Stage), Words: words}).draw(40, climbing))
	isMentioned := func(s scenario.Step) bool {
		mode, _ := s.Args.Lookup("mode")
		_, hasNote := s.Args.Lookup("note")
		return mode == "safe" && !hasNote
	}
	if got := share(steps, func(s scenario.Step) bool { return s.Name == "Tune" }, isMentioned); got < 0.5 {
		t.Errorf("%.2f of the requests of Tune have mode=safe and no note", got)
	}
}

func TestACrashLastsForTheStagesAfterIt(t *testing.T) {
	crash, start := probe.Stage{Place: probe.PlaceCrash}, probe.Stage{Place: probe.PlaceStart}
	whileDown := feature.Topic{Stage: &probe.Stage{Unless: []probe.Stage{start}}}
	lengths := func(stages ...feature.Topic) (long, final float64) {
		model := testcluster.Servers(3, fault.Kill)
		model.Spec.WithoutOne = true
		steps := stepsOf(climber(t, model, stages...).draw(40, climbing))
		return share(steps, is(scenario.Kill), func(s scenario.Step) bool { return s.For > 4*time.Second }),
			share(steps, is(scenario.Kill), func(s scenario.Step) bool { return s.For == scenario.Ever })
	}
	if long, final := lengths(feature.Topic{Stage: &crash}, whileDown, feature.Topic{Stage: &start}); long == 0 || final > 0 {
		t.Errorf("before a start, %.2f of the crashes outlast an ordinary fault, and %.2f for ever", long, final)
	}
	if _, final := lengths(feature.Topic{Stage: &crash}, whileDown); final == 0 {
		t.Error("no machine is lost, although no stage awaits its start")
	}
}

func TestAClimbDelaysTheGoroutineOnlyIfItMayPause(t *testing.T) {
	for faults, want := range map[fault.Class]bool{fault.Kill: false, fault.Kill | fault.Pause: true} {
		p, held := climber(t, testcluster.Servers(3, faults), feature.Topic{Stage: new(probe.Stage)}), false
		for range 10 {
			o := p.play(&generate.Plan{Prefix: parse(t, "when often: wait"), Profile: climbing})
			held = held || o.Scenario.Steps[0].Verb == scenario.Delay
		}
		if held != want {
			t.Errorf("with the faults %v, a goroutine is delayed: %v", faults, held)
		}
	}
}

func TestNoFaultOutlastsTheLongestOutage(t *testing.T) {
	const limit = 200 * time.Millisecond
	model := testcluster.Servers(3, fault.Kill|fault.Pause|fault.Partition)
	model.Spec.LongestOutage = limit
	p := climber(t, model, feature.Topic{Stage: &probe.Stage{Place: probe.PlaceCrash}})
	steps := stepsOf(append(p.draw(10, climbing), p.draw(10, randomFaults)...))
	away := ordered.Filter(steps, is(scenario.Kill, scenario.Pause, scenario.Partition))
	if longest := slices.MaxFunc(away, func(a, b scenario.Step) int { return cmp.Compare(a.For, b.For) }); longest.For != limit {
		t.Errorf("the longest fault is %v, want one of %v", longest.Action, limit)
	}
}
