package fuzz

import (
	"strconv"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// TestRepeatClimbs maximizes the length of a streak of an event that is drawn once in 256 times.
// Extending the best run at random gains one step in as many runs.
func TestRepeatClimbs(t *testing.T) {
	const length = 400
	layout := ijon.Layout{Header: 1, Record: 2, Kinds: []ijon.Kind{{Name: "tick", Weight: 1}}}
	config := wire.Config{Seed: 1, Execs: 500, MaxLen: 1 << 16, Length: length, Feedback: []string{"max"}}
	c := conduct(t, t, config, layout, func(_ *testing.T, in []byte) {
		streak := uint64(0)
		for at := layout.Header; at+layout.Record <= len(in); at += layout.Record {
			if streak++; in[at+1] != 7 {
				streak = 0
			}
			ijon.MaxUint(depth, 0, streak)
			ijon.Step()
		}
	})
	if len(c.last.Best) != 1 {
		t.Fatalf("best values: %v", c.last.Best)
	}
	best, err := strconv.Atoi(c.last.Best[0].Value)
	if err != nil || best < mutate.BurstMax {
		t.Errorf("the longest streak is %s, want at least %d", c.last.Best[0].Value, mutate.BurstMax)
	}
	if best > 10*length {
		t.Errorf("the longest streak is %d: repetition has no bound", best)
	}
}
