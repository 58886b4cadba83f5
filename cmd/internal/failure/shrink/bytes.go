package shrink

import (
	"bytes"
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/delta"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Bytes looks for a smaller input with the failure of a lab. When ctx ends, it returns its error and the best so far.
func Bytes(ctx context.Context, h repro.Harness, l *lab.Lab, input []byte, g Goal) (Result, error) {
	return minimize(ctx, h, l, repro.Input{Data: input}, g, (*loop).bytes)
}

func (l *loop) bytes() error {
	l.lab.Doing = "leaving out parts"
	remove := func() { l.removeBytes(l.roundRuns()) }
	steady := func() {
		if canVary(l.Declared()) && !repro.Fatal(l.Ending) {
			l.run(func() { l.removeBytes(roughRuns) }, l.varyEvents)
		}
		l.run(remove, l.checkSteady)
	}
	return l.steadyOrFlaky(steady, remove)
}

// removeBytes tries ever smaller parts of the best input.
func (l *loop) removeBytes(runs int) {
	l.inRounds(runs, func() {
		delta.Minimize(l.best.data, l.Declared(), runs, func(input []byte) bool { return l.tryBytes(input, l.fails) })
	})
}

// tryBytes makes an input the best if the function fails returns a run of it, and reports whether it does.
func (l *loop) tryBytes(input []byte, fails func([]byte) *wire.Outcome) bool {
	return accept(l, input, func(input []byte) *witness {
		if o := fails(input); o != nil {
			return &witness{data: bytes.Clone(input), text: o.Text}
		}
		return nil
	})
}
