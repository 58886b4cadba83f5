package engine

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/failure/place"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/nodes/neighbor"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/scenario/rules"
)

// A nodes is the failure of a harness of nodes.
type nodes struct{ stepped }

func (f nodes) Judge(ctx context.Context, n int) (*rules.Verdict, error) {
	if f.in.Scenario == nil {
		return f.library.Judge(ctx, n)
	}
	isRemoved := func(s *scenario.Scenario, step int) (bool, error) { return f.isRemoved(ctx, s, step) }
	return neighbor.Search{Scenario: f.in.Scenario, Runs: n, Annotations: f.Annotations, Items: f.Items, IsRemoved: isRemoved}.Judge(f.Player(ctx))
}

// isRemoved reports whether a fix explains that the trigger of a step no longer comes. That is so if its annotation
// marks a bad state, in a function that still runs.
func (f nodes) isRemoved(ctx context.Context, s *scenario.Scenario, step int) (bool, error) {
	program, err := outline.Read(f.Executable)
	if err != nil {
		return false, err
	}
	request := wire.Request{Input: s.Format(), Touch: true}
	for o, err := range f.Ask(ctx, slices.Values([]wire.Request{request})) {
		if err != nil || o.Played == nil {
			return false, err
		}
		return place.NewSurvey(s, step, o, f.Description, program).Follow().Needless, nil
	}
	return false, nil
}

// Trace replaces the recovery of a substitute by the fatal step.
func (f nodes) Trace(ctx context.Context) (wire.Outcome, error) {
	return f.trace(ctx, func(o *wire.Outcome, survived wire.Outcome, n int) {
		records := survived.Records()
		recovery := slices.IndexFunc(records, func(r wire.Record) bool { return r.Kind == wire.RecoveryPhase })
		if s := f.in.Scenario; s != nil && recovery >= 0 && n < len(s.Steps) {
			records = append(records[:recovery], wire.Record{At: records[recovery].At, Kind: wire.StepAction, Step: n, Text: s.Steps[n].String()})
		}
		o.Narrated = records
		for _, r := range records {
			o.Timeline = append(o.Timeline, wire.Lines(r.String())...)
		}
	})
}
