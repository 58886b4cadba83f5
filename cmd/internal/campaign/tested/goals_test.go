package tested

import (
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
)

func TestGoalsOf(t *testing.T) {
	cross := &cover.Item{Kind: "cross", Group: "g", Name: "c", Goal: "lag", Bins: []cover.Bin{
		{Name: "a*0", At: []int{0, 0}},
		{Name: "a*1", At: []int{0, 1}},
		{Name: "a*2", At: []int{0, 2}, Hits: 1, When: 10 * time.Second},
		{Name: "b*0", At: []int{1, 0}},
		{Name: "b*1", At: []int{1, 1}, Hits: 1, When: 90 * time.Second},
	}}
	cross.Axes = []cover.Axis{{Name: "node", Bins: []string{"a", "b"}}, {Name: "lag", Bins: []string{"0", "1", "2"}}}
	other := &cover.Item{Kind: "cover", Name: "other", Bins: []cover.Bin{{Name: "hit"}}}
	late := map[*cover.Bin]bool{&cross.Bins[4]: true}
	got := Goals(&cover.Profile{Time: 100 * time.Second, Items: []*cover.Item{cross, other}}, late)
	want := []Goal{{Name: "lag", Covered: 2, Wanted: 5, Late: 1, Idle: 10 * time.Second, Holes: []string{"g.c = a*1", "g.c = b*0", "g.c = a*0"}}}
	want[0].Labels = []string{"g.c: node=a lag=1", "g.c: node=b lag=0", "g.c: node=a lag=0"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
