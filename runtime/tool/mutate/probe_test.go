//go:build go1.27

package mutate

import (
	"bytes"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Random events have kind 0, so the others can be counted.
var (
	oneKind = probe.Layout{Header: 1, Record: 1, Kinds: []probe.Kind{{Name: "tick", Weight: 1}}}
	undone  = bytes.Repeat([]byte("u"), 10)
)

func TestProbe(t *testing.T) {
	const probes = 1000
	m := New(NewRNG(testseed.Of(1), 0, 0), oneKind, 0, Vocabulary{})
	redone, moved := 0, 0
	for range probes {
		input := m.Probe(append(make([]byte, 0, 200), "start"...), undone, []byte("m"))
		if !bytes.HasPrefix(input, []byte("start")) {
			t.Fatalf("%q has lost its start", input)
		}
		redone += bytes.Count(input, []byte("u"))
		moved += min(1, bytes.Count(input, []byte("m")))
	}
	if all := probes * len(undone); redone < all*3/4 || redone == all {
		t.Errorf("%d of %d events are done again, want most", redone, all)
	}
	if moved < probes/3 || moved > probes*2/3 {
		t.Errorf("%d of %d probes have moves, want half", moved, probes)
	}
}

func TestProbeEndsWithTheRoom(t *testing.T) {
	m := New(NewRNG(testseed.Of(1), 0, 0), oneKind, 8, Vocabulary{})
	if input := m.Probe(append(make([]byte, 0, 8), "start"...), undone, nil); len(input) != 8 {
		t.Errorf("%q, want 8 bytes", input)
	}
}

func BenchmarkProbe(b *testing.B) {
	m, input := New(NewRNG(1, 0, 0), oneKind, 0, Vocabulary{}), make([]byte, 5, 200)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		m.Probe(input, undone, undone)
	}
}
