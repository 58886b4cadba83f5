package campaign

import (
	"context"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Journal runs an input of a simulated cluster. If its failure is about values, the outcome says
// where all bytes have gone.
func (r *Runner) Journal(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Journal: true})
}
