package campaign

import (
	"context"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Spans runs an input of a simulated cluster. The outcome has its faults and operations, and a
// timeline that is never shortened.
func (r *Runner) Spans(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Trace: true, Spans: true})
}
