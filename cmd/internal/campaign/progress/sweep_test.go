package progress

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
)

func TestSweep(t *testing.T) {
	type totals = []cover.CrossTotal
	places := cover.CrossTotal{Name: "places", Bins: 100, Hit: 15, GivenUp: 5}
	for want, c := range map[string]struct {
		before, now totals
		shards      int
	}{
		"15 % (about 4m left)":       {now: totals{places, {Name: "arguments", Bins: 900}}},
		"15 % (about 8m left)":       {before: totals{{Name: "places", Hit: 10}}, now: totals{places}},
		"15 % (about 90s left)":      {now: totals{places}, shards: 2},
		"5 % (about 3h left)":        {now: totals{places, {Name: "gaps", Bins: 200, Hit: 1}}},
		"15 % (about 80m left)":      {before: totals{places}, now: totals{places}},
		"10 % (gave up on the rest)": {now: totals{{Name: "gaps", Bins: 1, Hit: 1}, {Name: "timers", Bins: 9, GivenUp: 9}}},
		"100 %":                      {now: totals{{Name: "timers", Bins: 2, Hit: 2}}},
	} {
		if got := SweepOf(c.before, c.now, time.Minute, c.shards).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if s := SweepOf(nil, totals{{Name: "arguments", Bins: 1}}, time.Minute, 0); s != nil {
		t.Errorf("without a case the sweep is %v", s)
	}
}
