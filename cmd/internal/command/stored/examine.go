package stored

import (
	"context"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Journal runs the input in its cluster. If the failure is about values, the outcome says where all
// bytes have gone.
func (in *Input) Journal(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Do(ctx, wire.Request{Input: in.Flat.Data, Journal: true})
}

// Spans runs the input of a cluster for its faults, its operations and its whole timeline.
func (in *Input) Spans(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Do(ctx, wire.Request{Input: in.Flat.Data, Trace: true, Spans: true})
}

// Census runs an input of the cluster for the states that it visits.
func (in *Input) Census(ctx context.Context, input []byte) (wire.Outcome, error) {
	return in.runner.Census(ctx, input)
}
