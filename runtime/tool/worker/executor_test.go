//go:build go1.26

package worker

import (
	"errors"
	"fmt"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A thirdRun steers the third run of a search.
type thirdRun struct{ asked int }

func (s *thirdRun) Due() bool            { s.asked++; return s.asked == 3 }
func (*thirdRun) Adopt([]byte) bool      { return false }
func (*thirdRun) Describe(r *wire.Stats) { r.Unstable = append(r.Unstable, "described") }

// A fakeExecutor gives one answer for its third run. All others pass. Its one bin counts the runs.
type fakeExecutor struct {
	run.Executor
	thirdRun
	outcome run.Outcome
	err     error
}

func (e *fakeExecutor) Searcher() run.Searcher { return e }
func (*fakeExecutor) Read([]byte) *wire.Played { return nil }

func (e *fakeExecutor) Crosses() []wire.Cross {
	return oneRow(wire.CrossBin{Column: "a", Tries: uint64(e.asked)})
}

func (e *fakeExecutor) Run(r *run.Request) (run.Outcome, error) {
	if !r.Drawn || !e.Due() {
		return run.Outcome{}, nil
	}
	return e.outcome, e.err
}

func (e *fakeExecutor) search(t *testing.T) *campaign {
	return work(t, t, shortSearch, ijon.Layout{}, nil, e, func(*worker) {})
}

var shortSearch = wire.Config{Seed: 1, Execs: 10, MaxLen: 8, KeepOn: true}

// checkSteered checks that the failure and the prefix of the steered run have reached the campaign.
func checkSteered(t *testing.T, c *campaign) {
	t.Helper()
	if len(c.failures) != 1 || len(c.finds) != 1 {
		t.Fatalf("failures %v, finds %v, errors %v", c.failures, c.finds, c.errors)
	}
	got := fmt.Sprintf("%s: %s; %v %v", c.failures[0].Input, c.failures[0].Key, c.finds[0].For, c.last.Unstable)
	if want := "steered: one leader, in a joint term; [elected] [described]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOutcomeOfAnExecutor(t *testing.T) {
	e := &fakeExecutor{outcome: run.Outcome{
		Failure: &run.Failure{Check: "one leader", State: "in a joint term", Former: "old", Text: "a and b\n--- FAIL: mine (0.00s)"},
		Input:   []byte("steered"), Finds: []run.Find{{For: "elected", Input: []byte("prefix")}},
	}}
	c := e.search(t)
	checkSteered(t, c)
	if f, want := c.failures[0], "violated: one leader, in a joint term\na and b\n--- FAIL: mine (0.00s)\n"; f.Text != want || f.Former != "old" {
		t.Errorf("text %q and former key %q, want %q and old", f.Text, f.Former, want)
	}
}

func TestErrorOfAnExecutorIsNoFailure(t *testing.T) {
	e := &fakeExecutor{err: errors.New("no room")}
	c := e.search(t)
	if fmt.Sprint(c.errors) != "[no room]" || len(c.failures) > 0 {
		t.Errorf("errors %v, failures %v", c.errors, c.failures)
	}
}
