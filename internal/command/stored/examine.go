package stored

import (
	"cmp"
	"context"

	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Journal runs the input in its cluster. If the failure is about values, the outcome says where all
// bytes have gone.
func (in *Input) Journal(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Journal(ctx, in.Data)
}

// Diagnose makes the experiments on a failure of the input's cluster.
func (in *Input) Diagnose(ctx context.Context, s experiment.Subject) (*experiment.Diagnosis, error) {
	d, err := experiment.Diagnose(ctx, in.runner, s)
	return d, cmp.Or(err, ctx.Err())
}

// Spans runs the input of a cluster for its faults, its operations and its whole timeline.
func (in *Input) Spans(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Spans(ctx, in.Data)
}
