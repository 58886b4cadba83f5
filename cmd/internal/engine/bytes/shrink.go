package bytes

import (
	"bytes"
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/delta"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Shrink looks for a smaller input with the failure of a lab. When ctx ends, it returns its error and the best so far.
func Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, input []byte, g shrink.Goal) (shrink.Result, error) {
	return shrink.MinimizeLocal(ctx, h, l, repro.Input{Data: input}, g, func(l *shrink.Local) error { return shrinker{l}.search() })
}

// A shrinker has the passes for bytes.
type shrinker struct{ *shrink.Local }

func (l shrinker) search() error {
	l.Lab.Doing = "leaving out parts"
	remove := func() { l.removeBytes(l.RoundRuns()) }
	steady := func() {
		if canVary(l.Declared()) && !repro.Fatal(l.Ending) {
			l.MakePasses(func() { l.removeBytes(shrink.RoughRuns) }, l.varyEvents)
		}
		l.MakePasses(remove, l.CheckSteady)
	}
	return l.SteadyOrFlaky(steady, remove)
}

// removeBytes tries ever smaller parts of the best input.
func (l shrinker) removeBytes(runs int) {
	l.InRounds(runs, func() {
		delta.Minimize(l.Best.Data, l.Declared(), runs, func(input []byte) bool { return l.tryBytes(input, l.Fails) })
	})
}

// tryBytes makes an input the best if the function fails returns a run of it, and reports whether it does.
func (l shrinker) tryBytes(input []byte, fails func([]byte) *wire.Outcome) bool {
	return l.Accept(input, func(input []byte) *shrink.Witness {
		if o := fails(input); o != nil {
			return &shrink.Witness{Data: bytes.Clone(input), Text: o.Text}
		}
		return nil
	})
}
