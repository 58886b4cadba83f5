package report

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/rewrite/manifest"
)

func TestCrossingLines(t *testing.T) {
	o := &Search{Causes: []manifest.Cause{
		{Pos: "a.go:1:0", What: "a cache", Remedy: "r", Crossing: true, Own: true},
		{Pos: "a.go:1:1", What: "a table", Remedy: "r", Crossing: true},
		{Pos: "a.go:2:1", What: "go statement", Remedy: "r", Certain: true},
		{Pos: "a.go:2:1", What: "a worker", Remedy: "r", Crossing: true},
		{Pos: "a.go:3:1", What: "a counter", Remedy: "r", Crossing: true},
		{Pos: "a.go:4:1", What: "a counter", Remedy: "r", Crossing: true},
		{Pos: "a.go:5:1", What: "a file", Remedy: "r", Crossing: true},
		{Pos: "a.go:6:1", What: "an unused variable", Remedy: "r", Crossing: true, Own: true},
	}}
	ran := o.ran(progress.Progress{Hazards: []string{"a.go:1:0", "a.go:1:1", "a.go:2:1", "a.go:3:1", "a.go:4:1"}})
	if got := hazardLines(ran); len(got) > 0 {
		t.Errorf("a search whose runs do not differ names %q", got)
	}
	want := []string{
		"a.go:1:1: not simulated: a table (r)", "a.go:2:1: not simulated: a worker (r)", "a.go:3:1: not simulated: a counter (r)",
		"a.go:1:0: not shared: a cache (r)",
	}
	if got := crossingLines(ran); !slices.Equal(got, want) {
		t.Errorf("a doubtful failure names %q, want %q", got, want)
	}
}
