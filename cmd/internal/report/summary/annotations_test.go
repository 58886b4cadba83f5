package summary

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/internal/cover"
)

func TestKeptInputsAreNoNewCoverage(t *testing.T) {
	for want, growth := range map[string]*progress.Growth{
		"no new coverage since run 7\n":                                 {Run: 7},
		"since run 7; the last record came in run 90\n":                 {Run: 7, RecordRun: 90},
		"grew 2 times in the last quarter of the runs, last in run 80 ": {Run: 80, Late: 2, What: "cover x"},
		"the search kept its last input after 1s\n":                     nil,
	} {
		p := &progress.Progress{Runs: 100, LastFind: time.Second, LastFindRun: 99, LateFinds: 23, Growth: growth}
		got := Of(p).Long()
		growing := growth != nil && growth.Late > 0
		if !strings.Contains(got, want) || strings.Contains(got, "search longer") != growing {
			t.Errorf("want %q, got\n%s", want, got)
		}
	}
}

func TestAdviceForBytesSkipsGoroutines(t *testing.T) {
	missed := []cover.Function{{Package: "raft", Name: "run", Pos: "node.go:1:1", Edges: 30}, {Package: "raft", Name: "restore", Pos: "raft.go:7:1", Edges: 9}}
	p := &progress.Progress{Runs: 100, Tested: &tested.Summary{Edges: 100, Covered: 61, Missed: 2, Largest: missed}}
	if got := Advice(p); !strings.HasPrefix(got, "run ijongo mutants") {
		t.Errorf("got %q", got)
	}
	p.Tested.Next = &missed[1]
	if got := Advice(p); got != "make the harness run raft.restore (raft.go:7), whose 9 edges never ran" {
		t.Errorf("got %q", got)
	}
}
