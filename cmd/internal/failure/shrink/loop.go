package shrink

import (
	"context"
	"math"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Loop is the state of one search for a smaller input. The passes of an engine edit its best input, and hand each
// candidate to [Loop.Accept]. A W is an input with what the engine knows of its failing run.
type Loop[W any] struct {
	repro.Harness
	Goal
	Ctx context.Context
	Lab *lab.Lab

	Err  error // the first error of a run, after which no candidate runs
	left int   // the runs that are left in this round; see inRounds

	Best W // the input that the passes edit

	// The rules of the engine:
	IsFit func(W) bool // reports whether a candidate that has passed its test may replace the best
	Keep  func(W)      // replaces the best

	Result   Result // what the caller has been told; for a cluster it may differ from best
	smallest int    // the least size that the caller has been told
	Current  Status
	passes   []Pass
}

// Minimize lets the search of an engine shrink an input, and returns the last result. The search sets Best and Keep.
// When ctx ends, Minimize returns its error and the best result so far.
func Minimize[W any](ctx context.Context, h repro.Harness, runs *lab.Lab, in repro.Input, g Goal, search func(*Loop[W]) error) (Result, error) {
	l := &Loop[W]{Harness: h, Goal: g, Ctx: ctx, Lab: runs, left: math.MaxInt, Result: Result{Input: in}, smallest: h.Size(in)}
	l.IsFit = func(W) bool { return true }
	l.Current.Size = l.smallest

	progress := l.Lab.Progress
	defer func() { l.Lab.Progress = progress }()
	l.Lab.Progress = l.count

	err := search(l)
	l.Result.Passes = l.passes
	return l.Result, err
}

// Accept decides about every candidate, and reports whether it has become the best input. The test makes the runs. It
// returns one that has the failure, or nil if the candidate does not fail, or fails too seldom.
func (l *Loop[W]) Accept[Candidate any](c Candidate, test func(Candidate) *W) bool {
	if l.IsSpent() {
		return false
	}
	w := test(c)
	if w == nil || !l.IsFit(*w) {
		return false
	}
	l.Keep(*w)
	return true
}

func (l *Loop[W]) IsSpent() bool { return l.Err != nil || l.left <= 0 }

// MakePasses makes passes in order, until a run has an error.
func (l *Loop[W]) MakePasses(passes ...func()) {
	for _, pass := range passes {
		if l.Err == nil {
			pass()
		}
	}
}

// Publish makes an input the result, and tells the caller. The text is the message of its failure.
func (l *Loop[W]) Publish(in repro.Input, text string) {
	l.Result = Result{Input: in, Text: text}
	l.Current.Size = l.Size(in)
	if l.Current.Size < l.smallest {
		l.smallest = l.Current.Size
		if l.Progress != nil {
			l.Progress(l.smallest)
		}
	}
	if l.Better != nil {
		l.Better(l.Result)
	}
}

// count charges a run to the pass in hand, and tells the caller.
func (l *Loop[W]) count(doing string, runs int) {
	l.Current.Doing, l.Current.Runs = doing, runs
	l.pass().Runs++
	if l.Status != nil {
		l.Status(l.Current)
	}
}

func (l *Loop[W]) IsAdmitted(c *scenario.Scenario) bool { return l.Admits == nil || l.Admits(c) }

// SetBudget lets the further runs go on until ctx ends.
func (l *Loop[W]) SetBudget(ctx context.Context) {
	l.Ctx, l.Err = ctx, nil
	l.Lab.SetBudget(ctx)
}

// RecordRate records in the result with how many other seeds it fails, as far as the budget lasts.
func (l *Loop[W]) RecordRate(seeds int) {
	rated := l.Result.Scenario.Clone()
	if r := l.Lab.SeedRate(rated, seeds); r.Runs == seeds || r.Runs > rated.Seeds {
		rated.Fails, rated.Seeds = r.Hits, r.Runs
		l.Publish(repro.InputOf(rated), l.Result.Text)
	}
}

// BeforeDeadline returns a context that leaves one nth of the time of ctx, if that has a deadline.
func BeforeDeadline(ctx context.Context, n time.Duration) (context.Context, context.CancelFunc) {
	deadline, ok := ctx.Deadline()
	if !ok {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/n))
}
