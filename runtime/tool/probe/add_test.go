//go:build go1.27

package probe

import (
	"reflect"
	"testing"
)

// TestAdd adds the touches of another process to those of this one.
func TestAdd(t *testing.T) {
	Enable()
	role, term := Declare(VerbSet, "role of another process"), Declare(VerbMax, "term of another process")
	elected := Declare(VerbCover, "elected in another process")
	touch := func(n uint64) (all [NumMaps][]Touch) {
		Begin(0)
		Set(role, HashUint(Hash, 1))
		Set(term, HashUint(Hash, n)) // a pair with the role
		MaxUint(term, 0, n)
		Cover(elected)
		End()
		for m := range all {
			all[m] = Run{}.Touched(Map(m), nil)
		}
		return all
	}
	other, alone := touch(7), touch(7)
	for m, touches := range other {
		for _, x := range touches {
			Run{}.Add(Map(m), x)
		}
		got, want := Run{}.Touched(Map(m), nil), alone[m]
		for i := range want {
			if Map(m) == Values || Map(m) == Bins { // are counted
				want[i].Value *= 2
			}
		}
		if len(got) == 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("map %d: got %v, want %v", m, got, want)
		}
	}
	Begin(0)
	for m, touches := range other {
		for _, x := range touches {
			Run{}.Add(Map(m), x)
			x.ID, x.Element = maxIDs-1, maxBins-1
			Run{}.Add(Map(m), x) // only the other process has it
		}
		if got := (Run{}).Touched(Map(m), nil); !reflect.DeepEqual(got, other[m]) {
			t.Errorf("map %d: got %v, want %v", m, got, other[m])
		}
	}
}
