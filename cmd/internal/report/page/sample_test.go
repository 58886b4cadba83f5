package page

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const ms = time.Millisecond

// clusterReport is that of a run of 10 seconds with so many operations, each of which has four lines.
func clusterReport(t *testing.T, operations int) *explain.Report {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nset log = wal\nat 2s: partition a from b c for 1s\nwhen role becomes Leader: powercut it for 2s\n"))
	if err != nil {
		t.Fatal(err)
	}
	rate := func(hits int) lab.Rate { return lab.Rate{Hits: hits, Runs: 20} }
	r := &explain.Report{
		Engine: engines.Cluster,
		Test:   "FuzzStore", Key: "violated: what was written is there", Text: "violated: what was written is there\nb lacks v7",
		Scenario: s, Summary: []string{"It fails with 15 of 20 other seeds.", "It needs step 1."}, Chances: []int{15, 15, 20}, Runs: 20, Failing: 8,
		Study: &cause.Study{Needs: []cause.Need{
			{Step: 0, With: rate(15), Without: rate(14)}, {Step: 1, With: rate(15), Without: rate(0), Needed: true}, {Step: -1, Setting: s.Set[0], With: rate(15)},
		}},
		Shared: []trait.Shared{{
			At: 6001 * ms, Machine: "b", Func: "kv.(*Log).open", Pos: "log.go:7", Text: "handles an error", Callers: []wire.Frame{{Func: "kv.Open", Pos: "kv.go:1"}},
			Failing: 8, OfFailing: 8, OfPassing: 8, Likeliest: true,
		}},
		Lives: []life.Life{{Value: "v7", Fate: wire.Lost, Conclusion: "The power cut took its last copy.", Events: []life.Event{
			{At: 3900 * ms, Kind: life.Written, Machine: "b", Text: "writes it to log"}, {Kind: life.Omitted, Text: "(3 events are left out)"},
			{At: 4000 * ms, Kind: life.Destroyed, Machine: "b", Text: "loses it in the power cut", Decisive: true},
		}}},
		Records: []wire.Record{
			{At: 2000 * ms, Kind: wire.Injected, Machine: "harness", Text: "partition a from b c for 1s"},
			{At: 4000 * ms, Kind: wire.Injected, Machine: "harness", Step: 1, Text: "when role becomes Leader on b"},
			{At: 4000 * ms, Kind: wire.Injected, Machine: "harness", Step: 1, Text: "powercut b for 2s"},
			{At: 4000 * ms, Kind: wire.Lifecycle, Machine: "harness", Name: "b", Text: "b is down"},
			{At: 6000 * ms, Kind: wire.Lifecycle, Machine: "harness", Name: "b", Text: "start b"},
			{At: 7000 * ms, Kind: wire.Printed, Machine: "c", Text: "the needle (1+1) of C"},
			{At: 10000 * ms, Kind: wire.Violation, Machine: "harness", Text: "what was written is there: b lacks v7\nand v8"},
		},
	}
	r.Machines, r.Acted = []string{"a", "b", "c"}, []time.Duration{2000 * ms, 4000 * ms}
	r.Spans = []wire.Span{
		{Kind: wire.SpanPartitioned, At: 2000 * ms, Until: 3000 * ms, Machine: "a", Name: "partition", Text: "partition a from b c"},
		{Kind: wire.SpanDown, At: 4000 * ms, Until: 6000 * ms, Machine: "b", Name: "powercut", Text: "b is down"},
		{Kind: wire.SpanRecovery, At: 6000 * ms, Until: 10000 * ms},
	}
	for _, value := range []string{"0 500 a role Follower", "0 3999 b role Follower", "500 10000 a role Leader", "600 10000 a term 1", "3999 4000 b role Leader", "6100 10000 b role Follower"} {
		s := wire.Span{Kind: wire.SpanState}
		if _, err := fmt.Sscan(value, &s.At, &s.Until, &s.Machine, &s.Name, &s.Text); err != nil {
			t.Fatal(err)
		}
		s.At, s.Until = s.At*ms, s.Until*ms
		r.Spans = append(r.Spans, s)
	}
	for i := range operations {
		addOperation(r, i, time.Duration(i)*9*time.Second/time.Duration(operations))
	}
	slices.SortStableFunc(r.Records, func(a, b wire.Record) int { return int(a.At - b.At) })
	r.Versions = []explain.Version{{Name: "example.com/kv", Version: "v1.2.3"}}
	r.Replay = explain.Replay{Test: r.Test, Package: "example.com/kv", File: "failure.scenario", Input: string(s.Format()), Commands: []string{"ijongo replay failure.scenario"}}
	return r
}

func addOperation(r *explain.Report, i int, at time.Duration) {
	machine := r.Machines[i%3]
	s := wire.Span{Kind: wire.SpanOperation, At: at, Until: at + time.Duration(1+i%7)*ms, Machine: machine, Name: []string{"read", "write"}[i%2], Result: wire.Succeeded}
	if machine == "b" && 4000*ms < at && at < 6000*ms {
		s.Result = wire.Rejected
	} else if machine == "a" && 2000*ms < at && at < 3000*ms {
		s.Result, s.Until = wire.Indeterminate, at+500*ms
	}
	s.Text = fmt.Sprintf("#%d %s at %s: %s", i, s.Name, machine, s.Result)
	r.Spans, r.Records = append(r.Spans, s), append(r.Records,
		wire.Record{At: at, Kind: wire.Packet, Machine: "harness", To: machine, Text: "GET /"},
		wire.Record{At: at, Kind: wire.Printed, Machine: machine, Text: fmt.Sprint("serving request ", i)},
		wire.Record{At: s.Until, Kind: wire.Packet, Machine: machine, To: "harness", Text: "200 OK"},
		wire.Record{At: s.Until, Kind: wire.Printed, Machine: "harness", Text: s.Text})
}

// cycleReport is that of a stale read in a transaction.
func cycleReport(t *testing.T) *explain.Report {
	r := clusterReport(t, 30)
	r.Text += "\n#6 read at a: ok"
	r.Cycle = &wire.Cycle{Anomaly: "G-single-realtime", Transactions: []wire.Transaction{{
		Number: 1, Machine: "b", Result: wire.Indeterminate, Began: 300 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1"}, {Key: "key1", Writes: true, Text: "append v7 to key1"}},
		Next: wire.Dependency{Kind: "wr", Key: "key1", Why: "#2 saw v7, which #1 appended to key1"},
	}, {
		Number: 2, Machine: "c", Result: wire.Succeeded, Began: 600 * ms, Ended: 603 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1 = [v2 v7]"}, {Key: "key2", Text: "read key2 = []"}},
		Next: wire.Dependency{Kind: "rt", Why: "#2 ended before #6 began"},
	}, {
		Number: 6, Machine: "a", Result: wire.Succeeded, Began: 1800 * ms, Ended: 1807 * ms,
		Ops:  []wire.MicroOp{{Key: "key1", Text: "read key1 = [v2]"}},
		Next: wire.Dependency{Kind: "rw", Key: "key1", Why: "#6 did not see v7, which #1 appended to key1"},
	}}}
	return r
}

func eventsReport() *explain.Report {
	return &explain.Report{Engine: engines.Bytes, Test: "FuzzRaft", Key: "violated: one leader", Text: "violated: one leader", Chances: []int{0, 10, 120, 200}, Runs: 200, Events: 3, Timeline: strings.Split(`node 1: Follower, term 0
node 2: Follower, term 0
   0 tick 01 00 00
    node 1 ticks
    node 1: Leader, term 1
    ijon max term: 1
   1 drop 01 02 00
    lost 1->2 MsgApp
   2 deliver 02 01 00
    2->1 MsgVote
    node 2: Leader, term 1
violated: one leader`, "\n")}
}

// hostile is text that tries to be markup and script, and to reorder what follows it.
const hostile = `</script></style></pre><!--<script>window.hacked=1</script><img src=x onerror=window.hacked=1>"'` + "`${window.hacked=1}{{.}}\x00\x1b[2J\u202e\xff"

// hostileReport has that wherever the code under test can put text.
func hostileReport(t *testing.T) *explain.Report {
	r := clusterReport(t, 10)
	r.Test, r.Key, r.Text, r.Summary[0], r.Machines[2] = hostile, hostile, "a "+hostile, hostile, hostile
	r.Scenario.Set[0].Value, r.Study.Needs[2].Setting.Value = hostile, hostile
	r.Shared[0].Text, r.Shared[0].Func, r.Shared[0].Pos = hostile, hostile, hostile
	r.Lives[0].Value, r.Lives[0].Conclusion, r.Lives[0].Events[0].Text = hostile, hostile, hostile
	r.Versions[0], r.Replay.Input, r.Replay.Package, r.Replay.Commands = explain.Version{Name: hostile, Version: hostile}, hostile, hostile, []string{hostile}
	r.Cycle = &wire.Cycle{Anomaly: hostile, Transactions: []wire.Transaction{
		{Machine: hostile, Ops: []wire.MicroOp{{Text: hostile}}, Next: wire.Dependency{Kind: hostile, Key: hostile, Why: hostile}},
	}}
	for i := range r.Records {
		r.Records[i].Text = hostile
	}
	for i := range r.Spans {
		r.Spans[i].Name, r.Spans[i].Text = hostile[:20+i%2], hostile
	}
	return r
}
