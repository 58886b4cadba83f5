package shrink

import (
	"context"
	"math"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A loop is the state of one search for a smaller input. The passes of an engine edit its best input, and hand each
// candidate to [accept].
type loop struct {
	repro.Harness
	Goal
	ctx context.Context
	lab *lab.Lab

	err  error // the first error of a run, after which no candidate runs
	left int   // the runs that are left in this round; see inRounds

	best witness // the input that the passes edit

	// The rules of the engine:
	isFit func(witness) bool // reports whether a candidate that has passed its test may replace the best
	keep  func(witness)      // replaces the best

	// fails is the test of bytes and nodes, whose runs may be flaky. It returns a failing run of an input, or nil.
	fails func(input []byte) *wire.Outcome

	result   Result // what the caller has been told; for a cluster it may differ from best
	smallest int    // the least size that the caller has been told
	status   Status
	passes   []Pass
}

// A witness is an input that has had the failure, and what is known of that run.
type witness struct {
	*scenario.Scenario              // nil for bytes
	data               []byte       // the bytes, or the text of a scenario of nodes
	text               string       // the message of the failure
	played             *wire.Played // nil for bytes, and if a run of nodes has ended its process or is flaky

	// Of a cluster:
	acted  []time.Duration // when each step acted, as far as the run got
	failed []int           // the steps whose call has returned an error
	length time.Duration
	missed bool // a step has waited in vain
	late   bool // the failure has come in the final checks
}

func (w witness) input() repro.Input { return repro.Input{Data: w.data, Scenario: w.Scenario} }

// withOwnStages returns the input with a line "stages" that is true of its run. Shrinking may end before the last
// records are made, and a fix is judged by that line.
func (w witness) withOwnStages() repro.Input {
	if w.Scenario == nil || w.played == nil || w.Stages.Suspicion == "" || w.Stages == scenario.Stages(w.played.Stages) {
		return w.input()
	}
	s := w.Clone()
	s.Stages = scenario.Stages(w.played.Stages)
	return repro.InputOf(s)
}

// minimize lets the search of an engine shrink an input, and returns the last result.
func minimize(ctx context.Context, h repro.Harness, runs *lab.Lab, in repro.Input, g Goal, search func(*loop) error) (Result, error) {
	l := &loop{Harness: h, Goal: g, ctx: ctx, lab: runs, left: math.MaxInt, result: Result{Input: in}, smallest: h.Size(in)}
	l.best = witness{Scenario: in.Scenario, data: in.Data}
	l.isFit = func(witness) bool { return true }
	l.keep = l.replace
	l.status.Size = l.smallest

	progress := l.lab.Progress
	defer func() { l.lab.Progress = progress }()
	l.lab.Progress = l.count

	err := search(l)
	l.result.Passes = l.passes
	return l.result, err
}

// accept decides about every candidate, and reports whether it has become the best input. The test makes the runs. It
// returns one that has the failure, or nil if the candidate does not fail, or fails too seldom.
func accept[Candidate any](l *loop, c Candidate, test func(Candidate) *witness) bool {
	if l.isSpent() {
		return false
	}
	w := test(c)
	if w == nil || !l.isFit(*w) {
		return false
	}
	l.keep(*w)
	return true
}

func (l *loop) isSpent() bool { return l.err != nil || l.left <= 0 }

// run makes passes in order, until a run has an error.
func (l *loop) run(passes ...func()) {
	for _, pass := range passes {
		if l.err == nil {
			pass()
		}
	}
}

// inRounds gives a round so many runs. A round that uses them up and halves the input earns another round.
func (l *loop) inRounds(runs int, round func()) {
	length := func() int {
		if l.best.Scenario != nil {
			return len(l.best.Steps)
		}
		return len(l.best.data)
	}
	for isPromising := true; isPromising && l.err == nil; {
		before := length()
		l.left = runs
		round()
		isPromising = l.left <= 0 && 2*length() <= before
	}
	l.left = math.MaxInt
}

// replace makes w the best input and the result.
func (l *loop) replace(w witness) {
	l.credit(l.status.Size - l.Size(w.input()))
	l.best = w
	l.publish(w.withOwnStages(), w.text)
}

// publish makes an input the result, and tells the caller. The text is the message of its failure.
func (l *loop) publish(in repro.Input, text string) {
	l.result = Result{Input: in, Text: text}
	l.status.Size = l.Size(in)
	if l.status.Size < l.smallest {
		l.smallest = l.status.Size
		if l.Progress != nil {
			l.Progress(l.smallest)
		}
	}
	if l.Better != nil {
		l.Better(l.result)
	}
}

// count charges a run to the pass in hand, and tells the caller.
func (l *loop) count(doing string, runs int) {
	l.status.Doing, l.status.Runs = doing, runs
	l.pass().Runs++
	if l.Status != nil {
		l.Status(l.status)
	}
}

func (l *loop) admits(c *scenario.Scenario) bool { return l.Admits == nil || l.Admits(c) }

// setBudget lets the further runs go on until ctx ends.
func (l *loop) setBudget(ctx context.Context) {
	l.ctx, l.err = ctx, nil
	l.lab.SetBudget(ctx)
}

// rate records in the result with how many other seeds it fails, as far as the budget lasts.
func (l *loop) rate(seeds int) {
	rated := l.result.Scenario.Clone()
	if r := l.lab.SeedRate(rated, seeds); r.Runs == seeds || r.Runs > rated.Seeds {
		rated.Fails, rated.Seeds = r.Hits, r.Runs
		l.publish(repro.InputOf(rated), l.result.Text)
	}
}

// beforeDeadline returns a context that leaves one nth of the time of ctx, if that has a deadline.
func beforeDeadline(ctx context.Context, n time.Duration) (context.Context, context.CancelFunc) {
	deadline, ok := ctx.Deadline()
	if !ok {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/n))
}
