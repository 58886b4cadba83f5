package campaign

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestJudge(t *testing.T) {
	newest := &wire.Description{Defaults: []string{wire.FailingOperations, wire.InconclusiveOutage, wire.UndecidedSearches}}
	inVain := &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", Results: wire.Results{Rejected: enoughOperations}}}}
	for name, test := range map[string]struct {
		p               Progress
		newest, earlier string // the verdict, and a part of its reason
	}{
		"a pass":         {Progress{Runs: 9, Silent: 8}, "passed", "passed"},
		"a failure":      {Progress{Runs: 9, Failures: 1, Unexamined: 1}, "failed", "failed"},
		"accepted runs":  {Progress{Runs: 9, Aside: []Aside{{Class: wire.Known, Runs: 1}, {Class: wire.Unsought, Runs: 1}, {Class: wire.Dismissed, Runs: 1}}}, "passed", "passed"},
		"not examined":   {Progress{Runs: 9, Unexamined: 1}, "inconclusive: another cause", "inconclusive: another cause"},
		"an outage":      {Progress{Runs: 9, Aside: []Aside{{Class: wire.Excused, Runs: 1}}}, "inconclusive: LongestOutage", "passed"},
		"all skipped":    {Progress{Runs: 9, Silent: 9}, "inconclusive: skipped", "passed"},
		"all undecided":  {Progress{Runs: 9, Silent: 9, Workloads: &wire.Workloads{Undecided: 9, Why: "no holder"}}, "inconclusive: no holder", "passed"},
		"no run":         {Progress{}, "inconclusive: no run", "inconclusive: no run"},
		"never succeeds": {Progress{Runs: 9, Workloads: inVain}, "inconclusive: calls of add", "passed"},
	} {
		for d, want := range map[*wire.Description]string{newest: test.newest, new(wire.Description): test.earlier} {
			p := test.p
			addVerdict(&p, d, true)
			verdict, reason, doubtful := strings.Cut(want, ": ")
			if doubts := strings.Join(p.Doubts, "\n"); p.Verdict != verdict || doubtful != (doubts != "") || !strings.Contains(doubts, reason) {
				t.Errorf("%s, with the defaults %q: %s %q, want %s", name, d.Defaults, p.Verdict, p.Doubts, want)
			}
		}
	}
}

// A search that has not got to its end has not passed.
func TestVerdictOfAnUnfinishedSearch(t *testing.T) {
	p := &Progress{Runs: 9}
	addVerdict(p, new(wire.Description), false)
	if got := (&Status{Progress: p, Running: true}).Verdict(); got != "" {
		t.Errorf("while it runs: %q", got)
	}
	if got := (&Status{Progress: p}).Verdict(); got != "inconclusive" {
		t.Errorf("after a kill: %q", got)
	}
}
