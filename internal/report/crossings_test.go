package report

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/rewrite"
)

func TestCrossingLines(t *testing.T) {
	o := &Search{Causes: []rewrite.Cause{
		{Pos: "a.go:1:1", What: "a table", Remedy: "r", Crossing: true},
		{Pos: "a.go:2:1", What: "go statement", Remedy: "r", Certain: true},
		{Pos: "a.go:2:1", What: "a worker", Remedy: "r", Certain: true, Crossing: true},
		{Pos: "a.go:3:1", What: "a counter", Remedy: "r", Certain: true, Crossing: true},
		{Pos: "a.go:4:1", What: "a counter", Remedy: "r", Certain: true, Crossing: true},
		{Pos: "a.go:5:1", What: "a file", Remedy: "r", Certain: true, Crossing: true},
	}}
	ran := o.ran(campaign.Progress{Hazards: []string{"a.go:1:1", "a.go:2:1", "a.go:3:1", "a.go:4:1"}})
	want := []string{"a.go:2:1: not simulated: a worker (r)", "a.go:3:1: not simulated: a counter (r)"}
	if got := hazardLines(ran); !slices.Equal(got, want) {
		t.Errorf("a search names %q, want %q", got, want)
	}
	want = append(want, "a.go:1:1: not simulated: a table (r)")
	if got := crossingLines(ran, true); !slices.Equal(got, want) {
		t.Errorf("a doubtful failure names %q, want %q", got, want)
	}
}
