//go:build go1.27

package narrate

import (
	"math"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

func TestMarkHasOnlyTheValuesOfNames(t *testing.T) {
	stage := ijon.Stage{Text: "votes(false, term, 3, _) on n", Types: []ijon.TermType{ijon.TypeBool, ijon.TypeUint64, ijon.TypeInt64, ijon.TypeInt64}}
	a := Attempt{Suspicion: &ijon.Suspicion{Name: "twice", Stages: []ijon.Stage{stage}}}
	const want = "passes stage 1 of 1 of twice: votes(false, term, 3, _) on n, with term=7"
	if got := a.Mark(0, &ijon.Passage{Values: [ijon.MaxValues]uint64{0, 7, 3, 9}}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMarkShowsValuesInTheirTypes(t *testing.T) {
	stage := ijon.Stage{Text: "reads(offset, limit, load, key)", Types: []ijon.TermType{ijon.TypeInt32, ijon.TypeUint64, ijon.TypeFloat32, ijon.TypeHash}}
	a := Attempt{Suspicion: &ijon.Suspicion{Name: "past", Stages: []ijon.Stage{stage}}}
	p := ijon.Passage{Values: [ijon.MaxValues]uint64{math.MaxUint64, math.MaxUint64, ijon.FloatValue(float64(float32(0.1))), 7}}
	const want = ", with offset=-1 limit=18446744073709551615 load=0.1"
	if got := a.Mark(0, &p); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end in %q", got, want)
	}
}
