//go:build go1.27

package nemesis

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

func TestRowsAreComplete(t *testing.T) {
	words := map[string]Verb{}
	for v := range Verbs {
		row := v.Row()
		if other, isTaken := words[v.Word()]; isTaken && v.Word() != "" {
			t.Errorf("the verbs %d and %d have the word %q", other, v, v.Word())
		}
		words[v.Word()] = v
		isOfClusters := slices.ContainsFunc(fault.Actions[:], func(a fault.Action) bool { return a.Verb == v.Word() })
		switch {
		case v.Is(Harmless|Repair) != (row.Needs == 0):
			t.Errorf("verb %d needs the faults %b (give each fault a kind, and each other verb the trait Harmless or Repair)", v, row.Needs)
		case v.Word() != "" && isOfClusters == (row.Example != ""):
			t.Errorf("%s has the example %q (give only a verb that clusters lack a syntax of its own)", v.Word(), row.Example)
		case v.Is(Trouble) && (!v.Is(Expires) || row.Idle == ""):
			t.Errorf("%s is a trouble (give it the trait Expires, and a text for Idle)", v.Word())
		case row.Share > 0 && !v.Is(Trouble):
			t.Errorf("%s has a share, which only a trouble can have", v.Word())
		}
	}
}
