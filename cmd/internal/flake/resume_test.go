package flake

import (
	"slices"
	"testing"
)

func TestResume(t *testing.T) {
	for _, c := range []struct{ before, runs int }{{0, 6}, {4, 2}, {6, 1}} {
		tests := make(chan []*Test, 1)
		tests <- fakes(t, "TestFine")
		close(tests)
		var done []int
		s := Search{
			Seeds: Upto(6), Workers: 2, Found: func(*Flake) {},
			Before: func(*Test) int { return c.before },
			Ran:    func(_ *Test, n int) { done = append(done, n) },
		}
		trials, err := s.Run(t.Context(), tests)
		if err != nil {
			t.Fatal(err)
		}
		if trials[0].Runs != c.runs || !slices.IsSorted(done) || done[len(done)-1] != 6 {
			t.Errorf("after %d seeds: %d runs, done %v; want %d runs, and 6 at last", c.before, trials[0].Runs, done, c.runs)
		}
	}
}
