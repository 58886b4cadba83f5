package engine

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/stages"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func (b *build) judgeNodes(s *scenario.Scenario, n int) (*rules.Verdict, error) {
	search := nodes.Search{Scenario: s, Runs: n, Annotations: b.Annotations, Items: b.Items, IsRemoved: b.isRemoved}
	if p := stages.Of(b.Harness, s.Stages.Suspicion); p != nil && s.Stages.IsComplete() && s.Expect != "" && n > 0 {
		return p.Judge(b.ctx, search)
	}
	return search.Judge(b.Player(b.ctx))
}

// sparerTimelines are the timelines that call less of the user's code, each with the note that it begins with.
var sparerTimelines = []struct {
	wire.Experiment
	note string
}{
	{wire.Experiment{WithoutStates: true}, "(no states are shown, because the String method of a node blocks, does not end, or changes the run)"},
	{wire.Experiment{WithoutStates: true, WithoutContents: true},
		"(only the kinds of messages are shown, because c.Describe or a String method blocks, panics, does not end, or changes the run)"},
}

// traceUnchanged runs the input with a timeline. Only such a run calls the user's functions that describe nodes and
// messages, and a bug in those must not change the verdict. So it leaves them out if the run ends otherwise with them.
func (f Failure) traceUnchanged(ctx context.Context) (wire.Outcome, error) {
	traced, traceErr := f.Run(ctx, f.in.Data, true)
	plain, err := f.Run(ctx, f.in.Data, false)
	if err != nil || traceErr == nil && traced.Key == plain.Key {
		return traced, cmp.Or(err, traceErr)
	}
	for _, spare := range sparerTimelines {
		request := wire.Request{Input: f.in.Data, Trace: true, Experiment: &spare.Experiment}
		if o, err := repro.AskOne(ctx, f, request); err == nil && o.Key == plain.Key {
			note := wire.Record{Kind: wire.Remark, Text: spare.note}
			o.Narrated = slices.Insert(o.Records(), 0, note)
			o.Timeline = slices.Insert(o.Timeline, 0, note.String())
			return o, nil
		}
	}
	if traceErr != nil {
		return plain, ctx.Err()
	}
	return traced, ctx.Err() // the code is not deterministic, which the caller reports
}

// traceNodes replaces the recovery of a substitute by the fatal step.
func (f Failure) traceNodes(ctx context.Context) (wire.Outcome, error) {
	o, err := f.traceUnchanged(ctx)
	if err != nil {
		return o, err
	}
	return f.complete(ctx, o, func(o *wire.Outcome, survived wire.Outcome, n int) {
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
