package campaign

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestSweep(t *testing.T) {
	type totals = []cover.CrossTotal
	places := cover.CrossTotal{Name: "places", Bins: 100, Hit: 15, GivenUp: 5}
	for want, c := range map[string]struct {
		before, now totals
		shards      int
	}{
		"20 % (about 4m left)":  {now: totals{places, {Name: "arguments", Bins: 900}}},
		"20 % (about 8m left)":  {before: totals{{Name: "places", Hit: 10}}, now: totals{places}},
		"20 % (about 90s left)": {now: totals{places}, shards: 2},
		"7 % (about 3h left)":   {now: totals{places, {Name: "gaps", Bins: 200, Hit: 1}}},
		"20 % (about 80m left)": {before: totals{places}, now: totals{places}},
		"100 %":                 {now: totals{{Name: "timers", Bins: 2, Hit: 2}}},
	} {
		if got := sweepOf(c.before, c.now, time.Minute, c.shards).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if s := sweepOf(nil, totals{{Name: "arguments", Bins: 1}}, time.Minute, 0); s != nil {
		t.Errorf("without a case the sweep is %v", s)
	}
}

func TestTheSweepOfOtherCodeBeginsAnew(t *testing.T) {
	places := func(hits uint64) []cover.Cross {
		return []cover.Cross{{Name: "places", Rows: []wire.CrossRow{{Name: "elected", Bins: []wire.CrossBin{{Column: "kill", Hits: hits}}}}}}
	}
	for changed, want := range map[bool]int{false: 1, true: 0} {
		v := &coverage{profile: new(cover.Profile)}
		v.resumeCrosses(places(1), changed)
		v.receiveCrosses(places(0))
		if got := v.profile.CrossTotals()[0].Hit; got != want {
			t.Errorf("the code has changed: %v; %d cases are done, want %d", changed, got, want)
		}
	}
}
