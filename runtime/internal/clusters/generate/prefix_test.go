//go:build go1.27

package generate_test

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func parse(t *testing.T, steps string) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// repeat plays a step of another run, while b is down, and returns its action as it was played.
func repeat(t *testing.T, planned string) scenario.Action {
	t.Helper()
	model := testcluster.Store()
	model.Spec.Faults, model.Spec.MostDown, model.Codecs = fault.Kill|fault.Join|fault.Partition|fault.Pause, 1, true
	step := parse(t, "when often: wait\nwhen often: "+planned).Steps[1]
	plan := &generate.Plan{
		Prefix: parse(t, "at 1s: kill b for 1s\nafter 1ms: wait"),
		Scenes: scenes(generate.Repeating(step)), Faultless: true,
	}
	return newPlayer(t, model).play(plan).Scenario.Steps[1].Action
}

func TestARepeatedStepIsCheckedAgainstTheRun(t *testing.T) {
	for planned, want := range map[string]string{
		"partition a from c for 1s":       "partition a from c for 1s",
		"do Put bucket=red size=1 on a":   "do Put bucket=red size=1 on a",
		"do Compact on c":                 "do Compact on a",
		"kill a for 1s":                   "wait",
		"join b in 1s":                    "wait",
		"partition it from c for 1s":      "wait",
		"delay it by 1s":                  "wait",
		"do Rename on a":                  "wait",
		"do Put bucket=red codec=s2 on a": "wait",
	} {
		if got := repeat(t, planned).String(); got != want {
			t.Errorf("%q is played as %q, want %q", planned, got, want)
		}
	}
}

func TestASceneWithoutStepsEndsTheRun(t *testing.T) {
	plan := &generate.Plan{Prefix: parse(t, "at 1s: wait"), Scenes: scenes(generate.FewRequests)}
	if steps := newPlayer(t, testcluster.Servers(3, fault.Kill)).play(plan).Scenario.Steps; len(steps) != 1 {
		t.Errorf("the steps are %v", steps)
	}
}

func TestAPrefixWhoseTriggerDoesNotCome(t *testing.T) {
	for _, prefix := range []string{"at 1s: wait\nwhen exported: wait", "when exported: kill it for 1s\nwhen often: wait"} {
		o := newPlayer(t, testcluster.Store()).play(&generate.Plan{Prefix: parse(t, prefix), Profile: manyRequests})
		if !o.Missed || o.Usable > 1 || len(o.Scenario.Steps) != 2 {
			t.Errorf("missed is %v, and %d steps are usable, in\n%s", o.Missed, o.Usable, o.Scenario.Format())
		}
	}
}

// The last request has a rare name, for which no object is left. Compact names no object, and works on that one.
func TestAPrefixThatHasUsedUpItsObjects(t *testing.T) {
	prefix := "at 1s: wait\n"
	for _, bucket := range []string{"red", "green", "blue", "$system"} {
		prefix += "after 10ms: do Create bucket=" + bucket + " on a\n"
	}
	plan := &generate.Plan{Prefix: parse(t, prefix+"after 10ms: do Compact on a\nafter 10ms: wait"), Profile: manyRequests}
	if o := newPlayer(t, testcluster.Store()).play(plan); len(o.Scenario.Steps) < 8 {
		t.Errorf("no request follows in\n%s", o.Scenario.Format())
	}
}
