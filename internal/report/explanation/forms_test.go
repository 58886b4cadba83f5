package explanation

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/failure/explain"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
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
	checkForms(t, &explain.Report{Cluster: true, Key: "stuck", Records: []wire.Record{inTimeline}}, holder, "…")
	checkForms(t, &explain.Report{Cluster: true, Key: "stuck", Text: sentence, Facts: &wire.Facts{Chained: true}}, holder, "…")
}
