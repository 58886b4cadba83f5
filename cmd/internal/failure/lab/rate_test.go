package lab

import "testing"

func TestClearlyBelow(t *testing.T) {
	for _, c := range []struct {
		low, high, runs int
		want            bool
	}{{0, 3, 3, false}, {0, 4, 8, true}, {0, 3, 8, false}, {0, 5, 20, true}, {0, 4, 20, false}, {6, 20, 20, true}, {8, 20, 20, false}, {0, 0, 20, false}} {
		if got := ClearlyBelow(Rate{Hits: c.low, Runs: c.runs}, Rate{Hits: c.high, Runs: c.runs}); got != c.want {
			t.Errorf("%d against %d of %d: %v", c.low, c.high, c.runs, got)
		}
	}
}
