package campaign

import (
	"context"
	"iter"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func (r *Runner) harness(d *wire.Description) repro.Harness {
	return repro.Harness{Runner: r, Description: d, Executable: r.target.Binary}
}

func (r *Runner) failure(in repro.Input, d *wire.Description) engine.Failure {
	return engine.FailureOf(r.harness(d), in)
}

// Replay runs input for its outcome and its timeline. If the process dies, the timeline is that of
// the longest prefix of the schedule that the target survives.
func Replay(ctx context.Context, r *Runner, input []byte, d *wire.Description) (wire.Outcome, error) {
	return r.failure(engine.Parse(input, d), d).Trace(ctx)
}

// Minimize looks for a smaller input that fails as f does ([Failure.Same]), and with a text that
// counts, unless counts is nil. It sets the text of f to that of the result. If the failure is
// flaky, the result fails about as often as the input.
// The result of a cluster is the text of a scenario. It reports each smaller size to shrunk.
// When ctx ends, Minimize returns its error and the smallest input so far.
func Minimize(ctx context.Context, r *Runner, f *Failure, d *wire.Description, counts func(text string) bool, shrunk func(size int)) ([]byte, error) {
	if !f.Shrinks() {
		return f.Input, nil
	}
	smaller, err := r.failure(engine.Parse(f.Input, d), d).Shrink(ctx, lab.New(ctx, r, f.counting(counts)), shrink.Goal{Fault: f.Fault, Flaky: f.Flaky(), Progress: shrunk})
	f.reword(smaller.Text)
	return smaller.Data, err
}

// counting is Same for those failures whose text counts. What is sought may be one of several
// that are alike.
func (f *Failure) counting(counts func(text string) bool) func(wire.Outcome) bool {
	same := f.Same()
	return func(o wire.Outcome) bool { return same(o) && (counts == nil || counts(o.Text)) }
}

// tries returns how often to run the input in order to see it fail. The runs of a cluster are costly,
// so its failure may be missed once in twenty times.
func (f *Failure) tries() int {
	if f.Steps {
		return rules.Enough(float64(f.Hits)/float64(f.Runs), 0.05)
	}
	return lab.Rate{Hits: f.Hits, Runs: f.Runs}.Tries()
}

// Others is how many other inputs are worth their time to judge one.
func Others(d *wire.Description) int { return engine.Of(d).Others }

// Around runs n inputs that are like one. Those of a scenario differ in their seeds.
func Around(ctx context.Context, r *Runner, input []byte, d *wire.Description, n int) iter.Seq2[wire.Outcome, error] {
	return r.harness(d).Similar(ctx, engine.Parse(input, d), n)
}

// Random runs n random inputs, of the lengths that a search tries.
func Random(ctx context.Context, r *Runner, d *wire.Description, n int) iter.Seq2[wire.Outcome, error] {
	return r.harness(d).Random(ctx, n)
}

// Chances says how likely a failure has become after each event of its schedule, or step of its
// scenario: how many of runs random continuations fail with the same key. The first number is
// that before the first event. An event between two with about the same number has that of
// the earlier one.
func Chances(ctx context.Context, r *Runner, input []byte, d *wire.Description, key string, runs int) ([]int, error) {
	return r.failure(engine.Parse(input, d), d).Chances(ctx, key, runs)
}

// Spare counts the events of a failing schedule without which it fails all the same, each of
// them left out alone.
func Spare(ctx context.Context, r *Runner, input []byte, d *wire.Description, key string) (spare int, err error) {
	spare, _, err = r.harness(d).Spare(ctx, engine.Parse(input, d), key)
	return spare, err
}

// A Neighborhood is how many of the inputs like a failing one fail in the same way.
type Neighborhood struct{ Hits, Runs int }

// Least is the share of failing inputs that there is at least, with a confidence of 95 %.
func (n Neighborhood) Least() float64 { return lab.Rate(n).Least() }

// Enough is how many inputs have to pass to miss a failure that is still there once in 1,000 times.
func (n Neighborhood) Enough() int { return rules.Enough(n.Least(), engine.ConfirmRule.Miss) }

// Repeated is what came of running one input several times.
type Repeated struct {
	Hits      int          // the runs that failed with the same key
	First     wire.Outcome // of the first of them
	Timelines int          // how many different ones there were; 0 if no run had any, or none was wanted
}

// Repeat runs input n times and counts how often it fails with key. An empty key stands
// for that of the first failure. Timelines are only compared if trace is set: they take time.
func Repeat(ctx context.Context, r *Runner, input []byte, key string, n int, trace bool) (Repeated, error) {
	var all Repeated
	timelines := map[string]bool{}
	for o, err := range r.Each(ctx, repeated(input, n), trace) {
		if err != nil {
			return all, err
		}
		timelines[strings.Join(o.Timeline, "\n")] = true
		if o.Fault == wire.OK || key != "" && !o.FailsWith(key) {
			continue
		}
		if all.Hits == 0 {
			all.First, key = o, o.Key
		}
		all.Hits++
	}
	if len(timelines) > 1 || !timelines[""] {
		all.Timelines = len(timelines)
	}
	return all, nil
}
