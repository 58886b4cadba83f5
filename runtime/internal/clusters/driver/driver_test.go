//go:build go1.27

package driver

import (
	"errors"
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/testworker"
	"github.com/ijongo/ijongo/runtime/tool/probe"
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
	bins := []wire.CrossBin{{Column: "a", Tries: uint64(e.asked)}}
	return []wire.Cross{{Name: "cross", Rows: []wire.CrossRow{{Name: "row", Bins: bins}}}}
}

func (e *fakeExecutor) Run(r *run.Request) (run.Outcome, error) {
	if !r.Drawn || !e.Due() {
		return run.Outcome{}, nil
	}
	return e.outcome, e.err
}

func (e *fakeExecutor) search(t *testing.T) *testworker.Messages {
	return testworker.Run(t, t, nil, Engine(e), shortSearch, nil)
}

var shortSearch = wire.Config{Seed: 1, Execs: 10, MaxLen: 8, KeepOn: true}

// checkSteered checks that the failure and the prefix of the steered run have reached the campaign.
func checkSteered(t *testing.T, c *testworker.Messages) {
	t.Helper()
	if len(c.Failures) != 1 || len(c.Finds) != 1 {
		t.Fatalf("failures %v, finds %v, errors %v", c.Failures, c.Finds, c.Errors)
	}
	got := fmt.Sprintf("%s: %s; %v %v", c.Failures[0].Input, c.Failures[0].Key, c.Finds[0].For, c.Last.Unstable)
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
	if f, want := c.Failures[0], "violated: one leader, in a joint term\na and b\n--- FAIL: mine (0.00s)\n"; f.Text != want || f.Former != "old" {
		t.Errorf("text %q and former key %q, want %q and old", f.Text, f.Former, want)
	}
}

func TestErrorOfAnExecutorIsNoFailure(t *testing.T) {
	e := &fakeExecutor{err: errors.New("no room")}
	c := e.search(t)
	if fmt.Sprint(c.Errors) != "[no room]" || len(c.Failures) > 0 {
		t.Errorf("errors %v, failures %v", c.Errors, c.Failures)
	}
}

func TestMessagesAddUpToTheCrossesAtTheEnd(t *testing.T) {
	c := new(fakeExecutor).search(t)
	var sum wire.CrossBin
	for _, cross := range c.Crosses {
		sum.Add(cross.Rows[0].Bins[0])
	}
	if len(c.Crosses) < 2 || sum.Tries != 10 {
		t.Errorf("the messages have %v, want at least two with 10 tries in all", c.Crosses)
	}
}

func TestReachedKeepsTheBestValueUntilItIsRetired(t *testing.T) {
	best, set := probe.Declare(probe.VerbMax, "best"), probe.Declare(probe.VerbSet, "set")
	r, notes := reached{edges: make([]bool, 3)}, feedback.NewNotes("")
	for i, record := range []probe.Touch{{Value: 6}, {Value: 4}, {Value: 5, Retired: true}, {Value: 9}} {
		record.ID = best
		f := &feedback.Run{Counters: []byte{1, 0, byte(i)}}
		f.Maps[probe.Slots] = []probe.Touch{record, {ID: best, Element: 1, Value: 20}}
		f.Maps[probe.Values] = []probe.Touch{{ID: set, Element: uint64(i % 3), Value: 1}}
		r.add(f, notes)
	}
	var got wire.Stats
	r.describe(&got, notes)
	if got.Edges != 2 || got.Values != 3 || notes.Source(set).Values != 3 || len(got.Best) != 1 || got.Best[0].Value != "5" {
		t.Errorf("%d edges, %d values, and the records %v; want 2, 3 and 5", got.Edges, got.Values, got.Best)
	}
}
