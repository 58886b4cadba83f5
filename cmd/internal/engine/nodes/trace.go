package nodes

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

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
func traceUnchanged(ctx context.Context, h repro.Harness, in repro.Input) (wire.Outcome, error) {
	traced, traceErr := h.Run(ctx, in.Data, true)
	plain, err := h.Run(ctx, in.Data, false)
	if err != nil || traceErr == nil && traced.Key == plain.Key {
		return traced, cmp.Or(err, traceErr)
	}
	for _, spare := range sparerTimelines {
		request := wire.Request{Input: in.Data, Trace: true, Experiment: &spare.Experiment}
		if o, err := repro.AskOne(ctx, h, request); err == nil && o.Key == plain.Key {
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

// Trace replaces the recovery of a substitute by the fatal step.
func (Engine) Trace(ctx context.Context, h repro.Harness, in repro.Input) (wire.Outcome, error) {
	o, err := traceUnchanged(ctx, h, in)
	if err != nil {
		return o, err
	}
	return h.CompleteTimeline(ctx, in, o, func(o *wire.Outcome, survived wire.Outcome, n int) {
		records := survived.Records()
		recovery := slices.IndexFunc(records, func(r wire.Record) bool { return r.Kind == wire.RecoveryPhase })
		if s := in.Scenario; s != nil && recovery >= 0 && n < len(s.Steps) {
			records = append(records[:recovery], wire.Record{At: records[recovery].At, Kind: wire.StepAction, Step: n, Text: s.Steps[n].String()})
		}
		o.Narrated = records
		for _, r := range records {
			o.Timeline = append(o.Timeline, wire.Lines(r.String())...)
		}
	})
}
