package experiments

import (
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestUnexaminedStepLeavesOnlySuspects(t *testing.T) {
	const kill = "at 75ms: kill a for 1ms\n"
	for _, test := range []struct {
		verb        scenario.Verb
		steps, want string // want ends the sentence on the gap, and is "" if the crash is confirmed
	}{
		{scenario.Skew, "at 5ms: skew a by 1s\n", "step 0, which was not examined: there is no experiment for skew."},
		{scenario.Wipe, "at 5ms: wipe a for 1ms\n", "there is no experiment for wipe."},
		{scenario.Delay, "when syscall rename: delay it by 1ms\n", "its trigger is no statement (let it wait for an annotation or a function)."},
		{scenario.Wait, strings.Repeat("at 5ms: skew a by 1s\n", 12), "step 11, which was not examined: the scenario is too long (ijongo minimize shrinks it)."},
		{scenario.Wait, "at 5ms: skew a by 1s\n", ""}, // the failure does not need it
		{scenario.Heal, "at 5ms: heal\n", ""},
	} {
		d := diagnose(t.Context(), t, model{window: [2]int{5, 9}, prepares: test.verb}, test.steps+kill)
		isWithheld := slices.ContainsFunc(d.Controls, func(sentence string) bool { return test.want != "" && strings.HasSuffix(sentence, test.want) })
		if len(d.Causes) != 1 || d.Causes[0].Confirmed == isWithheld || isWithheld != (test.want != "") {
			t.Errorf("after %q: got %+v and %q", test.steps, d.Causes, d.Controls)
		}
	}
}
