//go:build go1.27

package executor

import (
	"regexp"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// placesOf returns the names of the states that the stages of a goal's suspicions are at.
func placesOf(goal string) map[string]bool {
	names := map[string]bool{}
	for _, s := range (probe.Run{}).Suspicions() {
		if s.Goal != goal {
			continue
		}
		for _, stage := range s.Stages {
			for _, name := range statesAt(&stage) {
				names[name] = true
			}
		}
	}
	return names
}

// statesAt returns the names of the states of a stage's annotation, if it has one.
func statesAt(stage *probe.Stage) []string {
	if stage.Place < 0 {
		return nil
	}
	a := &probe.Annotations()[stage.Place]
	return []string{a.StateName(), a.NearName()}
}

var (
	nodeName = regexp.MustCompile(` on (\S+)`)
	word     = regexp.MustCompile(`[\pL_]\w*`)
	// negation matches a condition such as "!cfg.Sealed" or "cfg.Storage != Memory", unlike "cfg.Mirror != nil".
	negation = regexp.MustCompile(`^!|!= *(\w+\.)?([A-Z]|"\w)`)
)

// describeStage gives a topic what a search has to know of its stage, unless that is nil.
func describeStage(t *feature.Topic, stage *probe.Stage) {
	if stage == nil {
		return
	}
	t.Stage, t.Place, t.Words = stage, statesAt(stage), map[string]bool{}
	if on := nodeName.FindStringSubmatch(stage.Text); on != nil {
		t.Node = on[1]
	}
	if stage.Place < 0 {
		return
	}
	for _, condition := range probe.Annotations()[stage.Place].Guard {
		for _, name := range word.FindAllString(condition, -1) {
			t.Words[name] = !negation.MatchString(condition)
		}
	}
}

// checkSuspicions refuses the suspicions that name what the cluster lacks, with any one setting changed.
func (e *Executor) checkSuspicions(goal string) error {
	if len(probe.Run{}.Suspicions()) == 0 {
		return nil
	}
	v := refusal.Vocabulary{Whole: "cluster", Member: "machine"}
	add := func(c *spec.Spec) {
		v.Nodes, v.Operations = append(v.Nodes, c.Roster()...), append(v.Operations, c.OperationNames()...)
		v.HasWorkloads = v.HasWorkloads || c.Workloads
	}
	add(e.Spec)
	for _, s := range e.Settings {
		for _, value := range s.Values {
			variant, err := e.Variants.Draw(scope.SettingsIn(scenario.Choices{{Name: s.Name, Value: value}}))
			if err != nil {
				return err
			}
			add(variant)
		}
	}
	return v.CheckSuspicions(goal)
}
