//go:build go1.27

package feedback

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A difference is something that only one of two runs of an input has touched,
// or touched in that way.
type difference struct {
	Of probe.Map
	probe.Touch
}

// Differing lists the differences of two runs in a fixed order.
func Differing(f, g *Run) (list []difference) {
	for m := range f.Maps {
		there := make(map[probe.Touch]int) // 1 in f, 2 in g, 3 in both
		for k, touches := range [2][]probe.Touch{f.Maps[m], g.Maps[m]} {
			for _, t := range touches {
				t.Event, t.Retired = 0, false
				there[t] |= 1 << k
			}
		}
		for t, in := range there {
			if in != 3 {
				list = append(list, difference{probe.Map(m), t})
			}
		}
	}
	slices.SortFunc(list, func(d, e difference) int {
		return cmp.Or(cmp.Compare(d.Of, e.Of), cmp.Compare(d.ID, e.ID), cmp.Compare(d.Element, e.Element), cmp.Compare(d.Value, e.Value))
	})
	return list
}
