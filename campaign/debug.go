package campaign

import (
	"context"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Debug runs input in a simulated cluster, in a process of its own and without a timeout. When
// the machine of stop waits for a debugger, it calls stopped. It is not called if the machine
// never runs from then on.
func Debug(ctx context.Context, t Target, input []byte, stop wire.Stop, stopped func(wire.Stopped)) (wire.Outcome, error) {
	r := NewRunner(t, 0)
	defer r.Fresh()
	r.stopped = stopped
	return r.ask(ctx, wire.Request{Input: input, Stop: &stop})
}
