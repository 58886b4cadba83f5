package explanation

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestCycle(t *testing.T) {
	const ms = time.Millisecond
	r := &explain.Report{Engine: engines.Bytes, Test: "FuzzStore", Key: "key", Text: "text", OtherCycle: true, Cycle: &wire.Cycle{Anomaly: "G-single-realtime", Transactions: []wire.Transaction{{
		Number: 4, Machine: "a", Result: wire.Indeterminate, Began: 1204 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1"}, {Key: "key1", Writes: true, Text: "append v7 to key1"}},
		Next: wire.Dependency{Kind: "wr", Key: "key1", Why: "#9 saw v7"},
	}, {
		Number: 9, Machine: "b", Result: wire.Succeeded, Began: 1300 * ms, Ended: 1301 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1 = [v7]"}, {Key: "key2", Text: "read key2 = [é\x1b]"}},
		Next: wire.Dependency{Kind: "rt", Why: "#9 ended before #12 began"},
	}, {
		Number: 12, Machine: "c", Result: wire.Succeeded, Began: 1400 * ms, Ended: 1402 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1 = []"}},
		Next: wire.Dependency{Kind: "rw", Key: "key1", Why: "#12 did not see v7"},
	}}}}
	const picture = `
   ┌─────────────────────────────────────────────────────┐
┌─►│ #4 at a took effect unacknowledged (since 1.204s)   │
│  │   read key1                                         │
│  │ * append v7 to key1                                 │
│  └─┬───────────────────────────────────────────────────┘
│    │ wr: #9 saw v7
│  ┌─▼───────────────────────────────────────────────────┐
│  │ #9 at b committed (1.300s to 1.301s)                │
│  │ * read key1 = [v7]                                  │
│  │   read key2 = [é\x1b]                               │
│  └─┬───────────────────────────────────────────────────┘
│    │ rt: #9 ended before #12 began
│  ┌─▼───────────────────────────────────────────────────┐
│  │ #12 at c committed (1.400s to 1.402s)               │
│  │ * read key1 = []                                    │
│  └─┬───────────────────────────────────────────────────┘
│    │ rw: #12 did not see v7
└────┘
`
	for got, picture := range map[string]string{Long(r, false): doc.Indent(picture[1:]), BugReport(r): "```text" + picture + "```"} {
		for _, want := range []string{
			"G-single-realtime, a cycle of 3 transactions", picture, "of another failing run",
			"which reads its write (wr) or overwrites what it read (rw) or begins after it has ended (rt).",
		} {
			if !strings.Contains(got, want) {
				t.Errorf("got\n%s\nwant in it\n%s", got, want)
			}
		}
	}
}
