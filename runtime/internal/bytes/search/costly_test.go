//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var retries = probe.Declare(probe.VerbSet, "retries")

// livelocks counts the runs of a search that end in a livelock. One of 64 random runs does, and
// has situations that no other run has. The first usualRuns have none: until the search knows what
// is usual, it follows a costly run like any other.
func livelocks(t *testing.T, usual, stuck uint64) (n uint64, last *wire.Stats) {
	const usualRuns = 16
	runs := 0
	config := wire.Config{Seed: 1, Execs: 3000, MaxLen: 800, Feedback: everyChannel}
	c := conduct(t, t, config, probe.Layout{Header: 1, Record: 2, Kinds: clusterLayout.Kinds}, func(_ *testing.T, in []byte) {
		probe.Run{}.SetWork(usual)
		if runs++; runs > usualRuns && len(in) > 2 && in[0]%64 == 7 {
			n++
			probe.Run{}.SetWork(stuck)
			probe.Set(retries, uint64(in[2]))
		}
		for i := 1; i+2 <= len(in); i += 2 {
			probe.Step()
		}
	})
	return n, c.Last
}

func TestCostlyRunsAreNotFollowed(t *testing.T) {
	const byChance = 3000 / 64
	if n, _ := livelocks(t, 100, 500); n < 5*byChance {
		t.Errorf("%d livelocks that cost little: they should attract the search", n)
	}
	if n, last := livelocks(t, 100, 10000); n > 2*byChance || last.Costly != n {
		t.Errorf("%d costly livelocks, %d reported; want about %d", n, last.Costly, byChance)
	}
}
