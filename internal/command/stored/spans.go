package stored

import (
	"context"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Spans runs the input of a cluster for its faults, its operations and its whole timeline.
func (in *Input) Spans(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Spans(ctx, in.Data)
}
