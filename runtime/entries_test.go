package ijon

import (
	"reflect"
	"testing"
)

// withFunctions gives the program two functions, of which the second is heard.
func withFunctions(t testing.TB) *Entries {
	e := new(Entries)
	injected.Functions, e.Heard[1] = []string{"func m.hot", "func m.rare"}, true
	Run{}.Simulate(&World{Entries: e})
	t.Cleanup(func() { injected.Functions = nil; Run{}.Simulate(nil) })
	return e
}

func TestEnter(t *testing.T) {
	e := withFunctions(t)
	visits, _ := underObserver(func() {
		for i := 0; i < 300; i++ {
			Enter(0)
		}
		Enter(1)
	})
	if want := []Visit{{Name: "func m.rare"}}; !reflect.DeepEqual(visits, want) || e.Counts[0] != 255 || e.Counts[1] != 1 {
		t.Errorf("visits %v, counts %v", visits, e.Counts[:2])
	}
}

func BenchmarkEnter(b *testing.B) {
	withFunctions(b)
	Run{}.Observe(Observer{Visit: func(Visit) {}})
	defer Run{}.Observe(Observer{})
	enabled(b)
	for i := 0; i < b.N; i++ {
		Enter(0)
	}
}
