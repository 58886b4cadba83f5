//go:build go1.27

package control

import "testing"

func TestSuspicionsAreToldApart(t *testing.T) {
	for _, added := range []int{0, 63, 64, mostSuspicions - 1} {
		var set Suspicions
		set.Add(added)
		for i := range mostSuspicions {
			if got := set.Has(i); got != (i == added) {
				t.Fatalf("after Add(%d), Has(%d) is %v", added, i, got)
			}
		}
	}
}
