//go:build go1.27

package control

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestEachMissIsCountedOnce(t *testing.T) {
	for _, places := range []int{3, 100} { // the list has no room for a hundred
		var m Misses
		reports, counted := 0, map[[2]int]int{}
		count := func(machine int, p probe.Passage) {
			reports++
			counted[[2]int{machine, int(p.Place)}] += 1 + int(p.Repeats)
		}
		for round := range 1000 {
			for i := range 2 * places {
				p := probe.Passage{Place: probe.ID(i / 2), Missed: 1, Margin: uint8(9 - round/500)}
				if !m.Defer(i%2, &p) {
					count(i%2, p)
				}
			}
		}
		for machine, p := range m.Take {
			count(machine, p)
		}
		for key, n := range counted {
			if n != 1000 || len(counted) != 2*places {
				t.Fatalf("%d places: %d kinds of miss, and %d of %v", places, len(counted), n, key)
			}
		}
		if places == 3 && reports != 2*places*3 { // the first, the narrower one, and the rest
			t.Errorf("%d reports", reports)
		}
	}
}
