//go:build long

package main

import (
	"cmp"
	"context"
	"math/rand"
	"path"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A search saves time by continuing a run from a snapshot of the cluster. Such a run is a branch. A failure that a
// branch finds is of use only if the same steps fail from the start, so the tests in this file compare the two.

// branchExamples are clusters with a process for each machine.
var branchExamples = []struct{ dir, target string }{
	{"bench/testdata/echo", "FuzzEcho"},
	{"examples/register", "FuzzRepaired"},
	{"examples/hashicorp-raft", "FuzzServers"},
	{"examples/nats", "FuzzStream"},
	{"examples/etcd", "FuzzEtcd"},
	{"internal/simulator/testdata/libraries/sqlite", "FuzzFull"},
	{"internal/simulator/testdata/libraries/lmdb", "FuzzDurable"},
	{"examples/kine", "FuzzKine"},
}

const defaultBranches = 300 // of each example

// forEachCluster builds each example, and checks it in a subtest.
func forEachCluster(t *testing.T, check func(*testing.T, process.Target, *wire.Description)) {
	t.Chdir("..")
	for _, e := range branchExamples {
		t.Run(path.Base(e.dir), func(t *testing.T) {
			target, description, err := buildCluster(t.Context(), e.dir, e.target, nil, t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			check(t, target, description)
		})
	}
}

// TestLongBranches makes random branches, and replays each from the start without snapshots.
func TestLongBranches(t *testing.T) {
	forEachCluster(t, func(t *testing.T, target process.Target, d *wire.Description) {
		branches := randomBranches(t, target, d.Layout.Declared(), cmp.Or(*runsFlag, defaultBranches))

		target.SnapshotMemory = -1
		runner := process.NewRunner(target, clusterTimeout)
		defer runner.Fresh()
		for _, b := range branches {
			replay, err := runner.Do(t.Context(), wire.Request{Input: b.Input, Shortcut: &wire.Shortcut{Cut: b.skipsRecovery}})
			if err != nil {
				t.Fatal(err)
			}
			if !isSameRun(b.Outcome, replay) {
				t.Errorf("schedule %x: the branch has feedback %x and %+v, but its replay has %x and %+v",
					b.Input, b.Hash, b.Played, replay.Hash, replay.Played)
			}
		}
	})
}

// A branch is a run that has continued a snapshot.
type branch struct {
	wire.Outcome
	skipsRecovery bool
}

func isSameRun(a, b wire.Outcome) bool {
	return b.Played != nil && a.Key == b.Key && a.Hash == b.Hash &&
		a.Played.Hash == b.Played.Hash && a.Played.Digest == b.Played.Digest
}

// randomBranches returns n branches. Each run appends a few random events to a prefix, at whose end there is a
// snapshot. From time to time a run becomes the new prefix, so that there are also snapshots of branches:
//
//	runs  0 to  9: A + two events
//	runs 10 to 19: A B + two events, where A B was run 9
//	runs 20 to 29: A B C + two events
//	run  30:       a new prefix
func randomBranches(t *testing.T, target process.Target, layout probe.Layout, n int) (branches []branch) {
	const (
		newEvents     = 2
		restartEvery  = 30 // runs
		extendEvery   = 10
		recoveryEvery = 5 // the recovery takes long, so most runs end before it
	)
	rng := rand.New(rand.NewSource(int64(*seedFlag)))
	runner := process.NewRunner(target, clusterTimeout)
	defer runner.Fresh()

	var prefix []byte
	for run := 0; len(branches) < n; run++ {
		if run%restartEvery == 0 {
			prefix = sim.Random(rng, layout, newEvents, nil)
		}
		prefixEvents := (len(prefix) - layout.Header) / layout.Record
		input := slices.Concat(prefix, sim.Random(rng, layout, newEvents, nil)[layout.Header:])
		skipsRecovery := run%recoveryEvery != 1
		o, err := runner.Do(t.Context(), wire.Request{Input: input, Shortcut: &wire.Shortcut{Shared: prefixEvents + 1, Always: true, Cut: skipsRecovery}})
		switch {
		case err != nil:
			t.Fatal(err)
		case o.Played == nil:
			t.Fatal(o.Text)
		case o.Played.NoSnapshots != "":
			t.Fatal(o.Played.NoSnapshots)
		case o.Played.Skipped > 0: // the first run with a prefix only makes the snapshot
			branches = append(branches, branch{o, skipsRecovery})
		}
		if (run+1)%extendEvery == 0 && o.Ending == wire.OK {
			prefix = input
		}
	}
	return branches
}

// TestLongSteeredRuns searches with -x steer=check, which compares each run of the search with its replay.
func TestLongSteeredRuns(t *testing.T) {
	wanted := uint64(cmp.Or(*runsFlag, defaultBranches))
	forEachCluster(t, func(t *testing.T, target process.Target, _ *wire.Description) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		result, err := campaign.RunInTemp(ctx, campaign.Config{
			Target: target, Seed: *seedFlag, Timeout: clusterTimeout, Steer: wire.SteerCheck,
			KeepGoing: true, Unminimized: true, ConfirmOnce: true,
			Progress: func(p progress.Progress) {
				if p.Steering != nil && p.Steering.Compared >= wanted {
					stop()
				}
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		s := result.Steering
		if s == nil || s.Compared < wanted {
			t.Fatal("the search ended too early")
		}
		t.Logf("%d runs, of which %d are branches", s.Runs, s.Branches)
		if s.Differed > 0 {
			t.Errorf("%d of %d runs differ from their replay. The first is:\n%s", s.Differed, s.Compared, s.Differs)
		}
	})
}
