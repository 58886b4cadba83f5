package stored

import (
	"cmp"
	"context"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Replay is the run of an input that is worth showing, and what other runs have added.
type Replay struct {
	wire.Outcome
	Repeated *process.Repeated // if several runs were wanted
	Verdict  *rules.Verdict    // if the scenario was judged

	Diverged bool // the timeline is of another run: the code is not deterministic
	Guessed  bool // the scenario was converted from bytes, and nothing says for which aims and machines those were made
}

// Replay runs the input n times. A scenario passes only if it also passes with the given number of other
// seeds; if seeds is 0, [engines.ReplayRule] decides the number. The same holds for a cluster's byte input that
// was stored because it failed.
func (in *Input) Replay(ctx context.Context, n, seeds int, timeline bool) (*Replay, error) {
	if in.IsScenario() && n == 1 {
		return in.replayScenario(ctx, seeds, timeline)
	}
	if err := in.Redraw(ctx); err != nil {
		return nil, err
	}
	o, err := in.Trace(ctx, in.Flat)
	for left := in.tries() - 1; left > 0 && n == 1 && err == nil && o.Ending == wire.OK; left-- {
		o, err = in.Trace(ctx, in.Flat)
	}
	if err != nil {
		return nil, err
	}
	r := &Replay{Outcome: o}
	if n > 1 {
		all, err := process.Repeat(ctx, in.runner, in.Flat.Data, o.Key, n, true)
		if err != nil { // a String method may block, which only a run with a timeline calls
			all, err = process.Repeat(ctx, in.runner, in.Flat.Data, o.Key, n, false)
		}
		if err != nil {
			return nil, err
		}
		r.Repeated = &all
		if o.Ending == wire.OK && all.Hits > 0 {
			r.Outcome = all.First
		}
	}
	_, _, inTestdata := judge.Owner(filepath.Dir(in.Path))
	if r.Ending == wire.OK && (in.IsScenario() || !in.Engine.RunsInWorker() && (in.InFailure || inTestdata)) {
		judged, err := in.replayPassed(ctx, seeds, timeline)
		if err == nil {
			judged.Repeated = r.Repeated
		}
		return judged, err
	}
	if len(o.Timeline) == 0 && strings.Count(o.Text, "\n") < 2 {
		in.Target.Logf("nothing to show of the run (annotate the code, or call ijon.Logf of %s in the fuzz function)", module.Runtime)
	}
	if !timeline {
		r.Timeline = nil
	}
	return r, nil
}

// tries returns how many runs of an input have to pass, which is more than one if it was flaky.
func (in *Input) tries() int {
	if !in.Engine.RunsInWorker() { // it repeats exactly
		return 1
	}
	recorded := lab.Rate{Hits: in.Recorded.Hits, Runs: in.Recorded.Runs}
	return max(recorded.Tries(), args.NoteOf(in.text).Repeat)
}

// replayPassed goes on with the scenario of an input that has just passed.
func (in *Input) replayPassed(ctx context.Context, seeds int, timeline bool) (*Replay, error) {
	if in.Scenario != nil {
		in.Target.Logf("that run passes; trying other seeds of %s", quote.ShortPath(in.Scenario.Path))
		return in.replayScenario(ctx, seeds, timeline)
	}
	converted, _, err := in.Convert(ctx, in.Flat.Data)
	if err != nil {
		return nil, err
	}
	converted.Expect = cmp.Or(in.Recorded.Key, converted.Expect)
	in.Scenario = &judge.Scenario{Scenario: converted, Path: in.Path}
	in.Target.Logf("the input passes; trying its faults with other seeds")
	r, err := in.replayScenario(ctx, seeds, timeline)
	if err == nil {
		r.Guessed = in.Recorded.Key == ""
	}
	return r, err
}

// replayScenario judges the scenario, and makes the run of the verdict again for its timeline.
func (in *Input) replayScenario(ctx context.Context, seeds int, timeline bool) (*Replay, error) {
	v, err := in.JudgeScenario(ctx, seeds)
	if err != nil {
		return nil, err
	}
	r := &Replay{Outcome: v.Outcome, Verdict: v}
	hasValues := symptom.Of(r.Outcome).Annotation // only a run with a timeline records those of an annotation
	if !timeline && !hasValues || r.Ending == wire.Hang || r.Played != nil && r.Played.Refused != nil {
		return r, nil
	}
	traced, err := in.Trace(ctx, engines.Parse(r.Input, in.Description))
	if hasValues && traced.Key == r.Key {
		r.Text, v.Outcome.Text = traced.Text, traced.Text
	}
	if timeline {
		r.Timeline = traced.Timeline
		r.Narrated = traced.Records()
		r.Diverged = traced.Key != r.Key || traced.Played != nil && r.Played != nil && traced.Played.Hash != r.Played.Hash
	}
	return r, err
}
