package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Failure is a failing input in the harness that runs it.
type Failure interface {
	// Steps returns the input as a scenario that the caller may change. It converts bytes, and returns nil if they have
	// no scenario.
	Steps(context.Context) (*scenario.Scenario, error)

	// Shrink edits the input, and returns a smaller one with the failure of a lab. That is a scenario if the input has
	// steps. When the context ends, Shrink returns its error and the best so far.
	Shrink(context.Context, *lab.Lab, shrink.Goal) (shrink.Result, error)

	// Judge makes the input's own run, and about n runs of its neighbors, until one fails as expected. Those of a
	// scenario have other seeds or slightly changed steps, and those of bytes are mutations.
	Judge(ctx context.Context, n int) (*rules.Verdict, error)

	// Trace runs the input, and returns its outcome with the timeline.
	Trace(context.Context) (wire.Outcome, error)

	// Chances returns, for each prefix of the input, how many of some random continuations fail with key.
	Chances(ctx context.Context, key string, runs int) ([]int, error)
}

// FailureOf returns the failure of an input.
func FailureOf(h repro.Harness, in repro.Input) Failure {
	kind := Of(h.Description)
	if in.Scenario != nil { // a harness of another kind refuses it in its first run
		kind = OfScenario(in.Scenario)
	}
	return kind.failure(bytes{Harness: h, in: in})
}

// Keyed returns the failure of an input that only its key describes. Its neighbors are its mutations, whatever the
// engine is. With anyKey, any failure of a mutation counts as the same.
func Keyed(h repro.Harness, in repro.Input, key string, anyKey bool) Failure {
	return bytes{h, in, key, anyKey}
}
