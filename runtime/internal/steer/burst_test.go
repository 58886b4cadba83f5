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

func TestASearchWithoutSnapshotsLeavesEachPrefix(t *testing.T) {
	for seed := uint64(1); seed <= 5; seed++ {
		m := newLock(40, false)
		s := searchOf(m, seed, false)
		var streaks [numArms]int
		bursts := 0
		for i := 0; i < 300; i++ {
			before := s.bursts
			drive(t, s, m, 1)
			for a, b := range s.bursts {
				switch {
				case b == before[a]: // another arm has made the run
				case b.prefix != nil && b.prefix == before[a].prefix:
					streaks[a]++
				default:
					streaks[a], bursts = 1, bursts+1
				}
				if streaks[a] > burstFactor {
					t.Fatalf("seed %d: a burst of %s goes on after %d runs", seed, armNames[a], streaks[a])
				}
			}
		}
		if bursts == 0 {
			t.Errorf("seed %d: no burst has begun", seed)
		}
	}
}
