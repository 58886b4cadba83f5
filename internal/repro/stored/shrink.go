package stored

import (
	"cmp"
	"context"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// flakyRuns is how often a byte input is run to see whether it is flaky.
const flakyRuns = 20

// Shrink looks for a smaller input with the same failure, and logs its progress. When ctx ends, it
// returns the smallest so far and no error.
func (in *Input) Shrink(ctx context.Context) (repro.Shrunk, error) {
	if in.IsScenario() {
		return in.shrinkScenario(ctx)
	}
	all, err := campaign.Repeat(ctx, in.runner, in.Data, "", flakyRuns, false)
	if err != nil {
		return repro.Shrunk{}, err
	}
	if all.Hits == 0 {
		return repro.Shrunk{}, in.errorf("%s does not fail (in %d runs)", in.Path, flakyRuns)
	}
	in.Target.Logf("shrinking %s, which fails in %d of %d runs", quote.Line(all.First.Key), all.Hits, flakyRuns)
	smaller, err := in.minimize(ctx, in.Data, all.First, repro.Rate{Hits: all.Hits, Runs: flakyRuns}, nil)
	return repro.Shrunk{Input: smaller}, err
}

func (in *Input) shrinkScenario(ctx context.Context) (repro.Shrunk, error) {
	o, err := in.Reseed(ctx)
	if err != nil {
		return repro.Shrunk{}, err
	}
	s := in.Scenario.Scenario
	in.Target.Logf("shrinking %s, with seed %d", quote.Line(o.Key), s.Seed)
	if in.Kind == CampaignScenario { // the result leaves the campaign
		in.Target.Info.Stamp(s, in.Target.Package.Dir, o)
	}
	text, err := in.minimize(ctx, s.Format(), o, repro.Rate{Hits: 1, Runs: 1}, func(text string) bool {
		return repro.Expected(s, wire.Outcome{Fault: o.Fault, Key: o.Key, Text: text})
	})
	if err != nil {
		return repro.Shrunk{}, err
	}
	smaller, err := scenario.Parse(text)
	if err != nil {
		return repro.Shrunk{}, err
	}
	if smaller.Expect, smaller.Go, smaller.Tool = cmp.Or(smaller.Expect, o.Key), "", ""; o.Played != nil {
		smaller.Machines, smaller.Go, smaller.Tool = o.Played.Machines, o.Played.Go, campaign.Version()
	}
	return repro.Shrunk{Input: smaller.Format(), Scenario: smaller}, nil
}

// minimize shrinks an input that has the outcome o at some rate.
func (in *Input) minimize(ctx context.Context, input []byte, o wire.Outcome, r repro.Rate, counts func(text string) bool) ([]byte, error) {
	f := &campaign.Failure{Key: o.Key, Fault: o.Fault, Text: o.Text, Hits: r.Hits, Runs: r.Runs, Input: input}
	smaller, err := campaign.Minimize(ctx, in.runner, f, in.Description, counts, func(size int) { in.Target.Logf("%d left", size) })
	if ctx.Err() != nil {
		in.Target.Logf("interrupted; the result is the smallest so far")
		err = nil
	}
	if o.Fault == wire.Violated && campaign.Reworded(o.Key, o.Text, f.Text) {
		in.Target.Logf("the message has changed from %q to %q", campaign.Message(o.Key, o.Text), campaign.Message(o.Key, f.Text))
	}
	return smaller, err
}
