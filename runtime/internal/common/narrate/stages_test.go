//go:build go1.27

package narrate

import (
	"math"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestMarkHasOnlyTheValuesOfNames(t *testing.T) {
	stage := probe.Stage{Text: "votes(false, term, 3, _) on n", Types: []probe.TermType{probe.TypeBool, probe.TypeUint64, probe.TypeInt64, probe.TypeInt64}}
	a := Attempt{Suspicion: &probe.Suspicion{Name: "twice", Stages: []probe.Stage{stage}}}
	const want = "passes stage 1 of 1 of twice: votes(false, term, 3, _) on n, with term=7"
	if got := a.Mark(0, &probe.Passage{Values: [probe.MaxValues]uint64{0, 7, 3, 9}}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMarkShowsValuesInTheirTypes(t *testing.T) {
	stage := probe.Stage{Text: "reads(offset, limit, load, key)", Types: []probe.TermType{probe.TypeInt32, probe.TypeUint64, probe.TypeFloat32, probe.TypeHash}}
	a := Attempt{Suspicion: &probe.Suspicion{Name: "past", Stages: []probe.Stage{stage}}}
	p := probe.Passage{Values: [probe.MaxValues]uint64{math.MaxUint64, math.MaxUint64, probe.FloatValue(float64(float32(0.1))), 7}}
	const want = ", with offset=-1 limit=18446744073709551615 load=0.1"
	if got := a.Mark(0, &p); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end in %q", got, want)
	}
}
