package flake

import (
	"slices"
	"testing"
)

// Every seed is run by exactly one machine.
func TestShard(t *testing.T) {
	var all []uint64
	for i := 1; i <= 4; i++ {
		part := Upto(10).Shard(i, 4)
		for k := range part.N {
			all = append(all, part.at(k))
		}
	}
	slices.Sort(all)
	if want := []uint64{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}; !slices.Equal(all, want) {
		t.Errorf("got %v, want %v", all, want)
	}
}
