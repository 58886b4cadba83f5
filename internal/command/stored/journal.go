package stored

import (
	"context"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Journal runs the input in its cluster. If the failure is about values, the outcome says where all
// bytes have gone.
func (in *Input) Journal(ctx context.Context) (wire.Outcome, error) {
	return in.runner.Journal(ctx, in.Data)
}
