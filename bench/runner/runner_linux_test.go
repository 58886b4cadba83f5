package runner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// builds is shared by the tests, since a build costs more than their campaigns.
var builds string

func TestMain(m *testing.M) {
	served, err := Serve(context.Background())
	if !served {
		builds, err = os.MkdirTemp("", "ijongo-runner-")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	if !served {
		defer os.RemoveAll(builds)
		m.Run()
	}
}

func armNamed(t *testing.T, name string) Arm {
	t.Helper()
	a, err := ArmNamed(name)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// A trace is what a campaign tells of its runs, without anything that depends on real time.
type trace struct {
	Failures []string // each with the number of its run, a hash of its input, and its text
	End      wire.Stats
	Steering [6]uint64
	Note     string // why there are no snapshots
}

// lines returns the failures, and last the totals.
func (all *trace) lines(t *testing.T) []string {
	totals, err := json.Marshal([]any{all.End, all.Steering})
	if err != nil {
		t.Fatal(err)
	}
	return append(slices.Clone(all.Failures), string(totals))
}

// firstDifference returns the first lines that differ, or else the last ones.
func firstDifference(a, b []string) (string, string) {
	i := 0
	for i < min(len(a), len(b))-1 && a[i] == b[i] {
		i++
	}
	return a[i], b[i]
}

// traceOf runs a prepared job in this process.
func traceOf(t *testing.T, j Job) (all trace, reached map[string]uint64) {
	t.Helper()
	c, runs, reached := j.Config, uint64(0), map[string]uint64{}
	c.Seed, c.Execs, c.Timeout = j.Seed, j.Limit.Runs, longestRun
	c.Received = func(m wire.Message) {
		if m.Spent.Since == nil {
			t.Errorf("a worker has died: %+v", m.Failure)
			return
		}
		runs += m.Spent.Since.All
		for name, n := range m.Spent.Since.Reached {
			reached[name] += n
		}
		if f := m.Failure; f != nil {
			all.Failures = append(all.Failures, fmt.Sprintf("run %d, input %08x: %q", runs, crc32.ChecksumIEEE(f.Input), f.Text))
		}
		if s := m.Stats; s != nil {
			all.End = wire.Stats{
				Execs: s.Execs, Events: s.Events, Corpus: s.Corpus, Edges: s.Edges, Values: s.Values, Cells: s.Cells,
				Arms: s.Arms, Length: s.Length, Steps: s.Steps, IdleSteps: s.IdleSteps, Workloads: s.Workloads,
			}
		}
		if m.Stats != nil && m.Stats.Steering != nil {
			s := m.Stats.Steering
			all.Note, all.Steering = s.Note, [...]uint64{s.Runs, s.Strikes, s.Preemptions, s.Branches, uint64(s.States), uint64(s.Sites)}
		}
	}
	if _, err := campaign.RunInTemp(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	return all, reached
}

// prepared returns a job that is built below the shared directory.
func prepared(t *testing.T, s Subject, arm Arm, runs uint64) Job {
	t.Helper()
	j := Job{Subject: s, Arm: arm, Seed: testseed.Of(1), Limit: Cost{Runs: runs}}
	folder, err := j.prepare(t.Context(), filepath.Join(builds, "builds"))
	if err != nil {
		t.Fatal(err)
	}
	if err := folder.Close(); err != nil {
		t.Fatal(err)
	}
	return j
}

// One run in eight of the telling variant fails with a hash of all its answers and their nanoseconds.
// The other runs show in the totals, and in the inputs that the search derives from them.
func TestStagesChangeNoRun_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	staged := ledger
	staged.Settings = []string{"variant=telling"}
	runs := map[string]uint64{Default: 60, Random: 20}
	plain, failures := staged, 0
	plain.Build.Name, plain.Bugs = "plain", nil
	for _, arm := range []string{Default, Random} {
		n := runs[arm]
		with, reached := traceOf(t, prepared(t, staged, armNamed(t, arm), n))
		without, _ := traceOf(t, prepared(t, plain, armNamed(t, arm), n))
		if a, b := firstDifference(with.lines(t), without.lines(t)); a != b {
			t.Errorf("%s: the first difference is, with stages and without:\n%s\n%s", arm, a, b)
		}
		if steered := with.Steering[0] > 0; len(reached) == 0 || steered != (arm == Default) {
			t.Errorf("%s: the comparison shows too little: stages %v, and %d steered runs", arm, reached, with.Steering[0])
		}
		t.Logf("%s: %d runs, of which these reached each stage: %v", arm, with.End.Execs, reached)
		failures += len(with.Failures)
	}
	if failures == 0 {
		t.Error("no run has told its hash")
	}
}

// The machine starts at the beginning of each run, and often again later. A search with a goal soon branches.
func TestStagesCountRunsAndBranches_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	s := ledger
	s.Settings, s.Env = []string{"variant=fixed"}, []string{"PROCESSES=several"}
	all, reached := traceOf(t, prepared(t, s, Arm{Goal: "savings", X: []string{"without=lean"}}, 60)) // a lean prefix needs no snapshot
	if branches := all.Steering[3]; reached["starts"] != all.End.Execs || branches == 0 {
		t.Errorf("%d of %d runs have started the server, with %d branches; want all, and some. %s", reached["starts"], all.End.Execs, branches, all.Note)
	}
}

func TestRunnerRecordsAndResumes_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	telling := ledger
	telling.Name, telling.Settings = "telling", []string{"variant=telling"}
	jobs := []Job{
		{Subject: ledger, Arm: armNamed(t, Default), Seed: testseed.Of(1), Limit: Cost{Runs: 5000}},
		{Subject: telling, Arm: armNamed(t, Default), Seed: testseed.Of(1), Limit: Cost{Runs: 50}},
	}
	var log strings.Builder
	r := &Runner{Dir: builds, Parallel: 1, Log: &log}
	records, err := r.Run(t.Context(), jobs)
	if errors.Is(err, isolate.ErrUnavailable) {
		testhost.Lacks(t, err)
	}
	if err != nil {
		t.Fatal(err)
	}
	found, other := records[0], records[1]
	if !found.Complete || found.Bugs["lost"] != found.Spent || found.Stages["starts"].Runs != found.Spent.Runs || found.Stages["fourthDeposit"].Runs == 0 {
		t.Errorf("the campaign on the bug: %+v", found)
	}
	if text, err := os.ReadFile(jobs[0].FindPath("lost") + ".txt"); err != nil || !strings.Contains(string(text), "no deposit is lost") {
		t.Errorf("the timeline of the find: %q, %v", text, err)
	}
	if other.Complete || other.Spent.Runs != 50 || !slices.ContainsFunc(other.Others, func(o Other) bool { return o.Key == "the run is secret" }) {
		t.Errorf("the campaign with another failure: %+v", other)
	}
	if text := log.String(); !strings.Contains(text, "found lost") {
		t.Errorf("the log lacks the find:\n%s", text)
	}
	r.Log = io.Discard
	if _, err := r.Run(t.Context(), jobs); err != nil {
		t.Fatal(err)
	}
	if stored, err := Load(r.Results()); err != nil || len(stored) != len(jobs) {
		t.Errorf("after a second call there are %d records, want %d: %v", len(stored), len(jobs), err)
	}
}
