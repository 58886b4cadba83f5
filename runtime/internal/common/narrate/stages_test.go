//go:build go1.27

package narrate

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

func TestMarkHasOnlyTheValuesOfNames(t *testing.T) {
	a := Attempt{Suspicion: &ijon.Suspicion{Name: "twice", Stages: []ijon.Stage{{Text: "votes(false, term, 3, _) on n"}}}}
	const want = "passes stage 1 of 1 of twice: votes(false, term, 3, _) on n, with term=7"
	if got := a.Mark(0, &ijon.Passage{Values: [ijon.MaxValues]uint64{0, 7, 3, 9}}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
