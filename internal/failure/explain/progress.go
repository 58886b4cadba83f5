package explain

import (
	"context"
	"iter"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A counter is a runner that reports each of its runs.
type counter struct {
	repro.Runner
	report func(doing string, runs int) // may be nil
	doing  string
	runs   int

	keeps bool
	kept  []wire.Outcome // of the runs made while keeps was set
}

func (c *counter) count(o wire.Outcome, err error) (wire.Outcome, error) {
	if c.keeps && err == nil {
		c.kept = append(c.kept, o)
	}
	c.runs++
	if c.report != nil {
		c.report(c.doing, c.runs)
	}
	return o, err
}

func (c *counter) countEach(runs iter.Seq2[wire.Outcome, error]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		runs(func(o wire.Outcome, err error) bool { return yield(c.count(o, err)) })
	}
}

func (c *counter) Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error] {
	return c.countEach(c.Runner.Each(ctx, inputs, trace))
}

func (c *counter) Branches(ctx context.Context, inputs iter.Seq2[[]byte, wire.Shortcut]) iter.Seq2[wire.Outcome, error] {
	return c.countEach(c.Runner.Branches(ctx, inputs))
}

func (c *counter) Census(ctx context.Context, input []byte) (wire.Outcome, error) {
	return c.count(c.Runner.Census(ctx, input))
}
