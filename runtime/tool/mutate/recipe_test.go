//go:build go1.27

package mutate

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// TestLike makes schedules by the recipe of one: most of them have its configuration and
// its mixture of events.
func TestLike(t *testing.T) {
	layout := probe.Layout{Header: 2, Record: 2, Kinds: []probe.Kind{{Weight: 1}, {Weight: 1}, {Weight: 1}}}
	s := New(NewRNG(testseed.Of(1), 0, 0), layout, 1<<16, Vocabulary{})
	buf := make([]byte, 0, 1<<16)
	var model []byte
	var r Recipe
	for missing := 3; missing != 1; { // until exactly one kind is missing
		model = append(model[:0], s.Fresh(buf, 1000)...)
		r, missing = s.Recipe(model, false), without(layout, model)
	}
	header, mixture := 0, 0
	const runs = 1000
	for range runs {
		input := s.Like(buf, r, 1000)
		if input[0] == model[0] {
			header++
		}
		if without(layout, input) > 0 {
			mixture++
		}
	}
	if header < runs*3/4 || header > runs*9/10 || mixture < runs*3/4 || mixture == runs {
		t.Errorf("of %d inputs %d have the first byte of the header, and %d lack a kind of event", runs, header, mixture)
	}
}

// without is how many kinds of event an input lacks.
func without(l probe.Layout, input []byte) int {
	seen := map[byte]bool{}
	for i := l.Header; i < len(input); i += l.Record {
		seen[input[i]] = true
	}
	return len(l.Kinds) - len(seen)
}
