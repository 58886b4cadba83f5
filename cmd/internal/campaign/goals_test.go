package campaign

import (
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
)

func TestGoalsOf(t *testing.T) {
	cross := &cover.Item{Kind: "cross", Group: "g", Name: "c", Clauses: ijon.Clauses{Goal: "lag"}, Bins: []cover.Bin{
		{Name: "a*0", At: []int{0, 0}},
		{Name: "a*1", At: []int{0, 1}},
		{Name: "a*2", At: []int{0, 2}, Hits: 1, When: 10 * time.Second},
		{Name: "b*0", At: []int{1, 0}},
		{Name: "b*1", At: []int{1, 1}, Hits: 1, When: 90 * time.Second},
	}}
	cross.Axes = []cover.Axis{{Name: "node", Bins: []string{"a", "b"}}, {Name: "lag", Bins: []string{"0", "1", "2"}}}
	other := &cover.Item{Kind: "cover", Name: "other", Bins: []cover.Bin{{Name: "hit"}}}
	late := map[*cover.Bin]bool{&cross.Bins[4]: true}
	got := goalsOf(&cover.Profile{Time: 100 * time.Second, Items: []*cover.Item{cross, other}}, late)
	want := []Goal{{Name: "lag", Covered: 2, Wanted: 5, Late: 1, Idle: 10 * time.Second, Holes: []string{"g.c = a*1", "g.c = b*0", "g.c = a*0"}}}
	want[0].Labels = []string{"g.c: node=a lag=1", "g.c: node=b lag=0", "g.c: node=a lag=0"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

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
		v := &coverage{profile: &cover.Profile{Time: 100}, bins: []*cover.Bin{bin}}
		v.past.bins = []uint64{test.earlierHits}
		growth := newGrowthLog()
		if test.run > 0 {
			growth.last = new(Growth)
			growth.bins[0] = test.run
		}
		if got := v.lateBins(&growth, 600)[bin]; got != test.want {
			t.Errorf("%s: late is %v, want %v", test.name, got, test.want)
		}
	}
}
