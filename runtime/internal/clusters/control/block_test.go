//go:build go1.27

package control

import "testing"

func TestVisitsThatAreCountedHaveNoBudget(t *testing.T) {
	b := new(Block)
	for _, c := range []struct {
		budgeted, census bool
		nth, want        int
	}{{true, false, 0, 3}, {true, false, 1, 3}, {true, false, 2, 0}, {true, true, 1, 0}, {false, false, 1, 0}} {
		s := &b.Script
		s.Length, s.Budgeted, s.Watch.Census, s.Steps[2].Nth = 3, c.budgeted, c.census, c.nth
		b.Await(2)
		if b.Status.Period != c.want {
			t.Errorf("%+v: the period is %d", c, b.Status.Period)
		}
	}
}
