//go:build go1.27

package search

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// checked returns the cases of a list that the campaign has hit.
func (c *campaign) checked(list string) map[string]bool {
	all := map[string]bool{}
	for _, cross := range c.Crosses() {
		for _, row := range cross.Rows {
			for _, b := range row.Bins {
				if cross.Name == list && b.Hits > 0 {
					all[row.Name+": "+b.Column] = true
				}
			}
		}
	}
	return all
}

func TestTheSweepEnds(t *testing.T) {
	class, _ := abi.TimerClass(int64(9 * time.Second))
	model := testcluster.Store()
	model.Busy, model.Timers, model.Spec.LongestOutage = true, 1<<uint(class), 20*time.Second
	c := start(t, model, 1).run(openingRuns)
	if !c.runUntil(3000, func() bool { return c.open == [generate.NumLists]int{} }) {
		t.Fatalf("of the cases %v, %v are open", c.cases, c.open)
	}
	for l, list := range []string{"changes", "places", "gaps", "timers"} {
		if n := len(c.checked(list)); n == 0 || 2*n < c.cases[l] {
			t.Errorf("%d of %d %s are checked", n, c.cases[l], list)
		}
	}
	for _, m := range c.arms {
		if _, sweeps := m.source.(openCases); sweeps && (m.runs == 0 || m.demand(&c.board) > 0.5) {
			t.Errorf("%s has made %d runs, and its demand is %.2f", m.name, m.runs, m.demand(&c.board))
		}
	}
}

func TestOtherSearchesDoOtherCases(t *testing.T) {
	search := func(seed uint64, change func(*Config)) *campaign {
		model := testcluster.Servers(3, testcluster.UsualFaults)
		model.Crowd = 61
		unwritten := func(c *Config) { c.Features.Topics = c.Features.Topics[5:][:model.Crowd] }
		return start(t, model, seed, unwritten, change).run(20)
	}
	shard := func(i int) *campaign {
		return search(uint64(i), func(c *Config) { c.Part = feature.Part{Shard: i, Shards: 2} })
	}
	first := search(1, func(*Config) {})
	for name, pair := range map[string][2]*campaign{
		"a resumed search": {first, search(1, func(c *Config) { c.Swept = first.Crosses() })},
		"another shard":    {shard(0), shard(1)},
	} {
		before, after, repeated := pair[0].checked("places"), pair[1].checked("places"), 0
		for name := range after {
			if before[name] {
				repeated++
			}
		}
		// The other arms do not go by the sweep, and may happen to repeat a case.
		if len(after) < 40 || 4*repeated > len(after) {
			t.Errorf("%s repeats %d of its %d cases", name, repeated, len(after))
		}
	}
}
