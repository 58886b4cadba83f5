package judge

import (
	"bytes"
	"context"
	"iter"
	"math/rand/v2"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Redraw plays the events of an input with other seeds, and returns the first run that fails as
// expected, or nil.
//
// An input that passes may still lead to its bug, because an edit of the code can change the random numbers and map
// orders that the run gets. An input that was saved before its harness was deterministic has never determined them.
func (j Judge) Redraw(ctx context.Context, in repro.Input, expected func(wire.Outcome) bool) (*wire.Outcome, error) {
	const mostSeeds = 1000
	for o, err := range j.Reseeded(ctx, in, mostSeeds) {
		switch {
		case err != nil:
			return nil, err
		case o.Ending != wire.OK && expected(o):
			return &o, nil
		case o.Ending == wire.Hang: // each further run might cost the timeout
			return nil, nil
		}
	}
	return nil, nil
}

// Reseeded plays the events of an input with up to n other seeds. It makes no run if the harness
// uses no randomness, or if its inputs have no seed.
func (j Judge) Reseeded(ctx context.Context, in repro.Input, n int) iter.Seq2[wire.Outcome, error] {
	const (
		seedBytes  = 8      // the seed is at the start of the input's header
		mostEvents = 50_000 // limits the events of all runs together
	)
	if in.Scenario != nil {
		return j.Similar(ctx, in, n)
	}
	if !j.Draws || j.Header == 0 || j.Record == 0 {
		return func(func(wire.Outcome, error) bool) {}
	}
	// An input is a header of j.Header bytes, followed by events of j.Record bytes each.
	padded := append(bytes.Clone(in.Data), make([]byte, max(0, j.Header-len(in.Data)))...)
	events := 1 + (len(padded)-j.Header)/j.Record
	seeds := rand.NewChaCha8([32]byte{})
	return j.Series(ctx, min(n, mostEvents/events), func(int) []byte {
		other := bytes.Clone(padded)
		seeds.Read(other[:min(seedBytes, j.Header)]) // it never fails
		return other
	})
}
