package coverage

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/cover"
)

func TestLateBins(t *testing.T) {
	for _, test := range []struct {
		name        string
		run         uint64        // of 600, or 0 for a cluster
		when        time.Duration // of 100
		earlierHits uint64
		want        bool
	}{
		{name: "an early run after a slow start", run: 2, when: 90},
		{name: "just before the last quarter", run: 450, when: 90},
		{name: "a late run", run: 451, when: 10, want: true},
		{name: "a known bin", run: 599, when: 90, earlierHits: 1},
		{name: "early in a cluster", when: 10},
		{name: "late in a cluster", when: 90, want: true},
		{name: "a known bin of a cluster", when: 90, earlierHits: 1},
	} {
		bin := &cover.Bin{When: test.when}
		v := &Coverage{profile: &cover.Profile{Time: 100}, bins: []*cover.Bin{bin}}
		v.past.bins = []uint64{test.earlierHits}
		v.growth = newGrowthLog()
		if test.run > 0 {
			v.growth.last = new(progress.Growth)
			v.growth.bins[0] = test.run
		}
		if got := v.lateBins(600)[bin]; got != test.want {
			t.Errorf("%s: late is %v, want %v", test.name, got, test.want)
		}
	}
}
