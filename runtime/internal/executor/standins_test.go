package executor

import (
	"reflect"
	"testing"
)

// TestStandIns has a server with 1000 functions that run at each start, 1000 hot ones, 1000 dead
// ones, and three that faults lead to.
func TestStandIns(t *testing.T) {
	const election, snapshot, repair = 3000, 3001, 3002
	s, counts := newStandIns(3003), make([]uint8, 3003)
	for run := 1; run <= 1100; run++ {
		for f := 0; f < 1000; f++ {
			counts[f], counts[1000+f] = uint8(3+run%3), 255
		}
		counts[election], counts[snapshot], counts[repair] = uint8(1+run%2), uint8(run%4/3), uint8(run%200/199)
		chosen := s.learn(counts)
		if want := []int{snapshot, election, 0, 1000, 1}; run == 4 && !reflect.DeepEqual(chosen[:5], want) {
			t.Errorf("the first choice begins with %v, want %v", chosen[:5], want)
		}
		if run == 256 && chosen[0] != repair {
			t.Errorf("after 256 runs it chooses %v, want %d first", chosen, repair)
		}
	}
	if len(s.chosen) != maxStandIns || s.choose(2000) {
		t.Errorf("%d functions are chosen, want %d", len(s.chosen), maxStandIns)
	}
}
