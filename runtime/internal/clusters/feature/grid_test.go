//go:build go1.27

package feature

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestHolesNextToABin(t *testing.T) {
	item := &probe.Item{Axes: []probe.Axis{{Bins: []string{"a", "b"}}, {Bins: []string{"0", "1"}}}, Bins: []probe.Bin{
		{Name: "a*0", At: []int{0, 0}}, {Name: "a*1", At: []int{0, 1}},
		{Name: "b*0", At: []int{1, 0}, Kind: probe.Never}, {Name: "b*1", At: []int{1, 1}},
	}}
	table := New(Config{Topics: []Topic{{Name: "c", Written: true, Goal: "g", Grid: NewGrid(item)}}})
	hit := func(bin string) *Feature { return table.state(table.named["c"], bin, false) }
	first := hit("a*0")
	for _, c := range []struct {
		bin, holes string
		point      int
		open       bool
	}{
		{"a*0", "[0 0.25]", -1, true},
		{"b*1", "[0 0.5]", -1, true}, // the value 1 is possible
		{"a*1", "[0 0]", 1, false},
	} {
		point := first.DiffersIn(hit(c.bin))
		if holes := fmt.Sprint(first.Holes()); holes != c.holes || point != c.point || table.HasHoles() != c.open {
			t.Errorf("got the holes %s, the point %d and %v, want %+v", holes, point, table.HasHoles(), c)
		}
	}
}
