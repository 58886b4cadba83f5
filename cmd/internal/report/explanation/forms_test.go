package explanation

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// checkForms checks that each form of a report has a text, and lacks another.
func checkForms(t *testing.T, r *explain.Report, has, lacks string) {
	t.Helper()
	for form, text := range map[string]string{"screen": Screen(r, ""), "long text": Long(r, false), "bug report": BugReport(r)} {
		unwrapped := strings.Join(strings.Fields(text), " ")
		if !strings.Contains(unwrapped, has) || strings.Contains(unwrapped, lacks) {
			t.Errorf("the %s should have %q and lack %q:\n%s", form, has, lacks, text)
		}
	}
}

func TestLongWaitKeepsTheHolder(t *testing.T) {
	const holder = "for a read lock that it has taken in kv.Open (kv.go:7)"
	sentence := "goroutine A waits in kv.get (kv.go:1)" + strings.Repeat(" from kv.(*"+strings.Repeat("long", 20)+").get", 4) + " " + holder

	inTimeline := wire.Record{Kind: wire.Remark, Name: wire.RemarkWaiters, Locked: true, Bare: sentence, Text: "(" + sentence + ")"}
	checkForms(t, &explain.Report{Engine: engines.Cluster, Key: "stuck", Records: []wire.Record{inTimeline}}, holder, "…")
	checkForms(t, &explain.Report{Engine: engines.Cluster, Key: "stuck", Text: sentence, Facts: &wire.Facts{Chained: true}}, holder, "…")
}

func TestUnfinished(t *testing.T) {
	u := &explain.Unfinished{Reproduced: true, Untried: []string{"one", "another"}}
	const untried = "Not tried, or not finished: one; another."
	checkForms(t, &explain.Report{Engine: engines.Bytes, Key: "lost", Unfinished: u}, untried, "interrupted")
	checkForms(t, &explain.Report{Engine: engines.Cluster, Key: "lost", Unfinished: u}, untried, "allows no experiment")
	checkForms(t, &explain.Report{Engine: engines.Cluster, Key: "lost", Unfinished: u, Diagnosis: &experiment.Diagnosis{Unfinished: true}},
		"No cause is known yet.", "No experiment has confirmed")
	checkForms(t, &explain.Report{Engine: engines.Bytes, Key: "lost", Unfinished: new(explain.Unfinished)}, "was not reproduced", "reproduces this failure")
}

func TestEvidenceOfAnotherRunSaysSo(t *testing.T) {
	suspect := trait.Shared{Func: "kv.put", Failing: 4, OfFailing: 4, Passing: 1, OfPassing: 4}
	got := Screen(&explain.Report{Engine: engines.Cluster, Shared: []trait.Shared{suspect}, OtherRun: true, Lives: []life.Life{{Value: "v1"}}, OtherLives: true}, "")
	if strings.Count(got, "of another failing run") != 2 || !strings.Contains(got, "and 1 of 4 passing runs") {
		t.Errorf("got\n%s", got)
	}
}

func TestTitleOfAWindow(t *testing.T) {
	for closes, want := range map[string]string{
		"kv.save": ", after a delay in kv.save",
		"kv.exit": ", after a delay that follows a statement of kv.save",
	} {
		c := experiment.Cause{Kind: experiment.Delay, Confirmed: true, Places: []experiment.Place{
			{Role: "after", Stack: []wire.Frame{{Func: "kv.save"}}},
			{Role: "before", Stack: []wire.Frame{{Func: closes}}},
		}}
		r := sections{&explain.Report{Engine: engines.Bytes, Diagnosis: &experiment.Diagnosis{Causes: []experiment.Cause{c}}}}
		if got := r.occasion(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
