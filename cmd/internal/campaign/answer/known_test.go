package answer

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestNeedsStages(t *testing.T) {
	for _, c := range []struct {
		name                            string
		with, without, complete, others uint64
		want                            bool
	}{
		{"only with the stages", 166, 0, 182, 18, true},
		{"seldom without them", 90, 2, 100, 100, true},
		{"as often without them", 50, 50, 100, 100, false},
		{"nearly every run has the stages", 1, 0, 36, 2, false},
		{"every run has the stages", 50, 0, 100, 0, false},
	} {
		if got := needsStages(wire.FailingRuns{Runs: c.with, Without: c.without}, c.complete, c.others); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
