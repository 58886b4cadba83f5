//go:build go1.27

package worker

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// emptyInputs is a mode that has so many empty inputs left.
type emptyInputs int

func (n *emptyInputs) next() ([]byte, bool)     { *n--; return nil, *n >= 0 }
func (*emptyInputs) done([]byte, *wire.Outcome) {}
func (*emptyInputs) err() error                 { return nil }

func runOften(t *testing.T, runs emptyInputs, fn func(*testing.T, []byte)) {
	if err := newRunner(fn, Engine{}, nil).loop(t, &runs); err != nil {
		t.Fatal(err)
	}
}

// TestTestingDoesNotGrow makes runs that leave subtests and log lines behind
// and looks for them in what testing keeps.
func TestTestingDoesNotGrow(t *testing.T) {
	const runs = 3 * maxBatch
	runOften(t, runs, func(t *testing.T, _ []byte) {
		t.Log("talk")
		t.Run("sub", func(t *testing.T) { t.Log("more talk") })
	})
	in := inspect(t)
	if !in.known || !in.subNames.IsValid() || !in.barrier.IsValid() || !in.fuzzMode.IsValid() {
		t.Fatal("fields of testing.T are missing in this version of Go: runs are slow, and testing grows")
	}
	if n := in.subNames.Len(); n > maxBatch+10 {
		t.Errorf("%d names of subtests", n)
	}
	if n := in.output.Len(); n > 0 {
		t.Errorf("%d bytes of output", n)
	}
}

// TestRunsShareAT counts the tests that a campaign of quiet runs needs.
func TestRunsShareAT(t *testing.T) {
	tests := make(map[*testing.T]int)
	runOften(t, 3*maxBatch, func(t *testing.T, _ []byte) { tests[t]++ })
	if len(tests) != 3 {
		t.Errorf("%d", len(tests))
	}
}

// TestAPaddedHeaderHasTheSameSeed compares the randomness of an input with that
// of the same one as mutators see it.
func TestAPaddedHeaderHasTheSameSeed(t *testing.T) {
	defer probe.Schedule(probe.Declared())
	probe.Schedule(probe.Layout{Header: 4, Record: 6})
	if seedOf([]byte("ab")) != seedOf([]byte("ab\x00\x00")) || seedOf([]byte("abcd")) != seedOf([]byte("abcd123456")) {
		t.Error("padding changes the seed")
	}
	if seedOf([]byte("ab")) == seedOf([]byte("ac")) {
		t.Error("two headers have one seed")
	}
}
