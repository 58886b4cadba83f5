package progress

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestUnacceptedMasks(t *testing.T) {
	for _, test := range []struct {
		views           wire.Views
		failures        int
		verdict, reason string
	}{
		{wire.Views{Masks: []string{"Get().Hits"}}, 0, "passed", ""},
		{wire.Views{Masks: []string{"Get().Hits"}, Unaccepted: true, File: "m.txt"}, 0, "inconclusive", "mask Get().Hits (read m.txt,"},
		{wire.Views{Refusals: []string{"busy"}, Unaccepted: true, File: "m.txt", Unsaved: "no room"}, 0, "inconclusive", `refusal "busy" (write`},
		{wire.Views{Masks: []string{"Get().Hits"}, Unaccepted: true}, 1, "failed", ""},
	} {
		p := Progress{Runs: 9, Failures: test.failures, Workloads: &wire.Workloads{Views: &test.views}}
		AddVerdict(&p, Facts{Ended: true})
		if p.Verdict != test.verdict || !strings.Contains(strings.Join(p.Doubts, "\n"), test.reason) {
			t.Errorf("%+v: %s %q", test.views, p.Verdict, p.Doubts)
		}
	}
}
