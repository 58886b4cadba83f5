package runner

import (
	"encoding/gob"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func spent(seconds int) *wire.Spent { return &wire.Spent{CPU: time.Duration(seconds) * time.Second} }

// failure is a message whose input is the text with which its replay fails.
func failure(seconds int, text, again string) wire.Message {
	return wire.Message{Spent: spent(seconds), Failure: &wire.Outcome{Ending: wire.Violated, Key: text, Text: text, Input: []byte(again)}}
}

func watch(bugs []Bug, messages ...wire.Message) *watcher {
	j := &Job{Subject: Subject{Bugs: bugs}, Limit: Cost{CPU: 60}}
	w := newWatcher(j, new(wire.Description), func(_ string, input []byte) (wire.Outcome, error) {
		return wire.Outcome{Ending: wire.Violated, Text: string(input), Timeline: strings.Fields(string(input))}, nil
	})
	for _, m := range messages {
		w.receive(m)
	}
	return w
}

func TestWatcherTimesConfirmedFinds(t *testing.T) {
	bugs := []Bug{{Name: "A", Failure: "stale"}, {Name: "B", Failure: "lost", Evidence: "sealed"}}
	w := watch(bugs, failure(1, "stale", "other"), failure(2, "lost", "lost"), failure(3, "stale", "stale"), failure(4, "stale", "stale"))
	if w.over || len(w.Notes) != 2 || w.UntilBug("A") != (Until{CPU: 3}) || w.UntilBug("B") != (Until{Cost{CPU: 4}, true}) {
		t.Errorf("%+v", w.Record)
	}
	w.receive(failure(5, "lost", "lost sealed"))
	w.receive(wire.Message{Spent: spent(7)})
	if !w.over || !w.Complete || w.Spent.CPU != 5 || w.Charged != 7 {
		t.Errorf("after the last bug: %+v", w.Record)
	}
	if late := watch(bugs, failure(61, "stale", "stale")); !late.over || late.UntilBug("A") != (Until{Cost{CPU: 60}, true}) {
		t.Errorf("after the limit: %+v", late.Record)
	}
}

func TestWatcherWaitsForTheRightEnd(t *testing.T) {
	recovered := "stuck candidate" + strings.Repeat(" idle", lastLines)
	w := watch([]Bug{{Name: "A", Failure: "stuck", Absent: "candidate"}},
		failure(1, "stuck", "stuck candidate"), failure(2, "stuck", "stuck candidate"), failure(3, "stuck", recovered))
	if len(w.Notes) != 1 || w.UntilBug("A") != (Until{CPU: 3}) {
		t.Errorf("%+v", w.Record)
	}
}

// A failure is the bug unless the harness without the bug violates the same check.
func TestWatcherAsksTheControl(t *testing.T) {
	for _, c := range []struct {
		with, without wire.Outcome
		counts        bool
	}{
		{wire.Outcome{Ending: wire.Violated, Check: "two leaders"}, wire.Outcome{}, true},
		{wire.Outcome{Ending: wire.Violated, Check: "two leaders"}, wire.Outcome{Ending: wire.Violated, Check: "two leaders"}, false},
		{wire.Outcome{Ending: wire.Violated, Check: "two leaders"}, wire.Outcome{Ending: wire.Violated, Check: "stale read"}, true},
		{wire.Outcome{Ending: wire.Violated, Check: "two leaders"}, wire.Outcome{Ending: wire.Panic}, true},
		{wire.Outcome{Ending: wire.Panic}, wire.Outcome{Ending: wire.Panic}, false},
		{wire.Outcome{Ending: wire.Panic}, wire.Outcome{}, true},
	} {
		w := watch([]Bug{{Name: "A"}})
		w.replay = func(string, []byte) (wire.Outcome, error) { return c.with, nil }
		w.control = func([]byte) (wire.Outcome, error) { return c.without, nil }
		w.receive(failure(1, "", ""))
		if w.Found("A") != c.counts || (len(w.Notes) == 0) != c.counts {
			t.Errorf("%+v: %+v", c, w.Record)
		}
	}
}

// In a shared campaign, a failure counts for the bug with which alone it replays.
func TestWatcherTellsSharedBugsApart(t *testing.T) {
	w := watch([]Bug{{Name: "A", Env: []string{"BUG=A"}}, {Name: "B", Env: []string{"BUG=B"}}})
	w.replay = func(bug string, input []byte) (wire.Outcome, error) {
		if bug == string(input) {
			return wire.Outcome{Ending: wire.Violated}, nil
		}
		return wire.Outcome{Ending: wire.OK}, nil
	}
	w.receive(failure(1, "lost", "B"))
	if w.Found("A") || !w.Found("B") || w.over || len(w.Notes) > 0 {
		t.Errorf("%+v", w.Record)
	}
}

func TestWatcherChargesRefining(t *testing.T) {
	w := watch([]Bug{{Name: "A"}, {Name: "B", Failure: "late"}})
	w.subject.Refining = 10
	w.receive(failure(1, "early", "early"))
	w.receive(failure(55, "late", "late"))
	if w.UntilBug("A") != (Until{CPU: 11}) || w.UntilBug("B") != (Until{Cost{CPU: 60}, true}) {
		t.Errorf("%+v", w.Record)
	}
}

func TestWatcherKeepsOtherFailures(t *testing.T) {
	w := watch([]Bug{{Name: "A", Failure: "stale"}}, failure(1, "panic", "panic"), failure(2, "panic", "panic"))
	if want := []Other{{"panic", Visits{Cost{CPU: 1}, 2}}}; w.over || !slices.Equal(w.Others, want) {
		t.Errorf("%+v, want %v", w.Record, want)
	}
}

func TestWatcherCountsStages(t *testing.T) {
	runs := func(seconds int, all uint64, reached map[string]uint64) wire.Message {
		m := wire.Message{Spent: spent(seconds)}
		m.Spent.Since = &wire.Runs{All: all, Reached: reached}
		return m
	}
	w := watch(nil, runs(1, 10, nil), runs(2, 3, map[string]uint64{"a": 1}), runs(3, 7, map[string]uint64{"a": 4}), runs(61, 9, map[string]uint64{"b": 1}))
	if want := (map[string]Visits{"a": {Cost{CPU: 2, Runs: 13}, 5}}); !reflect.DeepEqual(w.Stages, want) || w.Spent.Runs != 20 {
		t.Errorf("%v in %d runs, want %v in 20", w.Stages, w.Spent.Runs, want)
	}
}

// A job reaches its process through package gob, which refuses some types of field, even in a nil struct.
func TestAJobCanBeSent(t *testing.T) {
	if err := gob.NewEncoder(io.Discard).Encode(&Job{Subject: ledger}); err != nil {
		t.Error(err)
	}
}

func TestResume(t *testing.T) {
	list := Records{
		{Setup: "s", Seed: 1, Limit: Cost{CPU: 60}, Spent: Cost{CPU: 60}, Bugs: map[string]Cost{"A": {CPU: 50}}},
		{Setup: "s", Seed: 2, Limit: Cost{CPU: 60}, Spent: Cost{CPU: 9}, Complete: true},
	}
	for _, c := range []struct {
		job  Job
		done bool
	}{
		{Job{Setup: "s", Seed: 1, Limit: Cost{CPU: 60}}, true},
		{Job{Setup: "s", Seed: 1, Limit: Cost{CPU: 61}}, false},
		{Job{Setup: "s", Seed: 1, Limit: Cost{Runs: 5}}, false},
		{Job{Setup: "edited", Seed: 1, Limit: Cost{CPU: 60}}, false},
		{Job{Setup: "s", Seed: 2, Limit: Cost{CPU: 300}}, true},
		{Job{Setup: "s", Seed: 3, Limit: Cost{CPU: 1}}, false},
	} {
		if got := list.answer(&c.job) != nil; got != c.done {
			t.Errorf("setup %s, seed %d, limit %v: done is %v", c.job.Setup, c.job.Seed, c.job.Limit, got)
		}
	}
	if got := list.Latest(30)[0].UntilBug("A"); got != (Until{Cost{CPU: 30}, true}) {
		t.Errorf("with a shorter limit: %v", got)
	}
}

// The fixture has every field, so a change of the format shows here.
func TestStoredRecordsLoad(t *testing.T) {
	const file = "testdata/format2.jsonl"
	list, err := Load(file)
	if err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := list.Encode(); err != nil || string(got) != string(want) {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}

func TestUnreadableRecordsAreRefused(t *testing.T) {
	file := filepath.Join(t.TempDir(), "results")
	for text, want := range map[string]string{
		`{"Format":2}` + "\n{":     "results:2:1: unexpected end",
		`{"Format":1,"Limit":300}`: "results:1:1: format 1, and this command reads format 2",
	} {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := Load(file); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}
