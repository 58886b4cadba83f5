package steer

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// burstLength returns how many runs a burst has, at most 1000, if each costs own beyond its replay.
func burstLength(replay, own float64, snapshots bool) (runs int) {
	start := &cell{prefixes: []*prefix{{Scenario: new(scenario.Scenario)}}}
	var b burst
	for runs == 0 || b != (burst{}) && runs < 1000 {
		r := &run{start: start, from: start.prefixes[0], cost: own}
		if runs == 0 || !snapshots {
			r.replayed, r.cost = replay, replay+own
		}
		b = b.after(r)
		runs++
	}
	return runs
}

func TestABurstEnds(t *testing.T) {
	for _, own := range []float64{1, 100, 1000, 1999} {
		if n := burstLength(1000, own, false); n > 1+burstFactor {
			t.Errorf("without snapshots, a burst of runs that cost %v has %d", own, n)
		}
	}
	if n := burstLength(1000, 100, true); n != burstFactor*10 {
		t.Errorf("with snapshots, a burst has %d runs, want %d", n, burstFactor*10)
	}
}
