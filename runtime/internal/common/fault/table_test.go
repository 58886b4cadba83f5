//go:build go1.27

package fault

import (
	"go/ast"
	"go/parser"
	"go/token"
	"math/rand"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// abiKinds returns the names of the constants of type abi.FaultKind. The first has the value 1.
func abiKinds(t *testing.T) (names []string) {
	file, err := parser.ParseFile(token.NewFileSet(), "../abi/abi.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, decl := range file.Decls {
		d, ok := decl.(*ast.GenDecl)
		if !ok || d.Tok != token.CONST {
			continue
		}
		if typ, ok := d.Specs[0].(*ast.ValueSpec).Type.(*ast.Ident); ok && typ.Name == "FaultKind" {
			for _, spec := range d.Specs {
				names = append(names, spec.(*ast.ValueSpec).Names[0].Name)
			}
		}
	}
	if len(names) < int(abi.Terminate) {
		t.Fatalf("package abi has only the kinds %v", names)
	}
	return names
}

func TestEveryKindAndClassHasARow(t *testing.T) {
	kinds, classes := map[abi.FaultKind]bool{abi.Reseed: true, abi.SlowPacket: true}, Class(0) // of each step, and of a clause
	for _, m := range Actions {
		if kinds[m.Kind], kinds[m.InWindow] = true, true; m.Class != Any {
			classes |= m.Class
		}
	}
	for i, name := range abiKinds(t) {
		if !kinds[abi.FaultKind(1+i)] {
			t.Errorf("no row has abi.%s", name)
		}
	}
	if classes != All {
		t.Errorf("the rows have the classes %b, want %b", classes, All)
	}
}

func TestRowsAreComplete(t *testing.T) {
	positions, verbs := map[int]bool{}, map[string]bool{}
	for _, m := range Actions {
		check := func(holds bool, otherwise string) {
			if !holds {
				t.Errorf("%s: %s", m.Verb, otherwise)
			}
		}
		searched := m.Class != 0
		check(!verbs[m.Verb], "the verb is taken")
		verbs[m.Verb] = true
		check(m.Example != "" && m.Effect != "", "it needs an example and an effect")
		check(searched == (len(m.Events) > 0 || m.Kind == abi.Jitter), "it needs both a class and events, or neither")
		check(searched == (m.Search.Weight > 0 != (m.Search.Skip != "")), "an action with a class needs a weight in the sweep, or a reason for having none")
		check(m.Search.Weight == 0 || (m.By != "") == (m.Search.Amount.Min > 0), "the sweep's amount does not fit the syntax")
		check(m.Has(Graceful) == (m.Deadline > 0), "it needs both Graceful and a deadline, or neither")
		for _, e := range m.Events {
			check(!positions[e.Position], "the position is taken")
			positions[e.Position] = true
			check(e.Weight > 0, "an event has no weight")
			check(e.Span == Brief || m.Has(Lasting) && e.Shape != Soon, "it cannot be an outage")
			check(e.Span != Rest || m.Has(Permanent), "its machine cannot stay down")
			check(e.Shape != Soon || m.InWindow != 0, "it cannot wait in a window")
			check((e.Shape > Soon) == (m.Link != ""), "the shape does not fit the syntax")
			check((e.Amount.Max > 0) == (m.By != "" || e.Shape == Soon), "an event's amount does not fit the syntax")
		}
	}
	for p := 0; p < len(positions); p++ {
		if !positions[p] {
			t.Errorf("no event has position %d", p)
		}
	}
}

func TestDrawKeepsToTheRange(t *testing.T) {
	source := rand.New(rand.NewSource(1))
	for _, test := range []struct {
		Range
		unit Unit
	}{{drawnDelay, Duration}, {drawnSkew, Offset}, {loss, Share}} {
		low, negative := 0, 0
		for range 1000 {
			amount := test.Draw(source, test.unit)
			if amount < 0 {
				amount, negative = -amount, negative+1
			}
			if amount < test.Min || amount > test.Max {
				t.Fatalf("%v: drew %d", test, amount)
			}
			if float64(amount)/float64(test.Min) < float64(test.Max)/float64(amount) {
				low++
			}
		}
		if low < 400 || low > 600 || (negative > 400) != (test.unit == Offset) {
			t.Errorf("%v: of 1000, %d are below the geometric mean and %d negative", test, low, negative)
		}
	}
}
