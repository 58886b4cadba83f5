package process

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Run runs input. The outcome has a timeline if trace is set. An error means that there
// was no run.
func (r *Runner) Run(ctx context.Context, input []byte, trace bool) (wire.Outcome, error) {
	return r.Do(ctx, wire.Request{Input: input, Trace: trace})
}

// Touch runs input. The outcome says what the run touched.
func (r *Runner) Touch(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.Do(ctx, wire.Request{Input: input, Touch: true})
}

// Census runs input in a simulated cluster. The outcome has the states that the run visited,
// and the input as a scenario.
func (r *Runner) Census(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.Do(ctx, wire.Request{Input: input, Census: true})
}

// Debug runs input in a simulated cluster, in a process of its own and without a timeout. When
// the machine of stop waits for a debugger, it calls stopped. It is not called if the machine
// never runs from then on.
func Debug(ctx context.Context, t Target, input []byte, stop wire.Stop, stopped func(wire.Stopped)) (wire.Outcome, error) {
	r := NewRunner(t, 0)
	defer r.Fresh()
	r.Receive = func(m wire.Message) {
		if m.Stopped != nil {
			stopped(*m.Stopped)
		}
	}
	return r.Do(ctx, wire.Request{Input: input, Stop: &stop})
}

// Harness returns r as the packages of cmd/internal/failure take it. d describes its target.
func (r *Runner) Harness(d *wire.Description) repro.Harness {
	return repro.Harness{Runner: r, Description: d, Executable: r.target.Binary}
}

// Failure returns a failing input in that harness.
func (r *Runner) Failure(in repro.Input, d *wire.Description) engines.Failure {
	return engines.FailureOf(r.Harness(d), in)
}
