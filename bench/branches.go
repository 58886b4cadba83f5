package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// branchExamples have a process for each machine.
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

// A comparison compares n runs of a target with their replay. It returns the cells of a row of
// its table, and how many runs differ.
type comparison func(ctx context.Context, t campaign.Target, d *wire.Description, n int, seed uint64) (row string, differ int, err error)

// branches continues clusters from snapshots, or steers them, and compares each run with its
// replay from the start.
func branches(flags *flag.FlagSet) action {
	n := flags.Int("n", 300, "compare `N` runs of each example")
	seed := flags.Uint64("seed", 1, "of the runs")
	steered := flags.Bool("steered", false, "compare the runs of a search with -x steer=check, and not random branches")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		compare, head := comparison(compareBranches), "branches | that differ from their replay | CPU ms of a branch | of its replay"
		if *steered {
			compare, head = compareSteered, "steered runs | from a snapshot | compared with their replay | that differ"
		}
		fmt.Printf("| example | %s |\n|---|---|---|---|---|\n", head)
		differ := 0
		for i, e := range branchExamples {
			if !which.MatchString(e.dir) {
				continue
			}
			t, d, err := buildCluster(ctx, e.dir, e.target, annotated, filepath.Join(dir, fmt.Sprint(i)))
			if err != nil {
				return err
			}
			row, more, err := compare(ctx, t, d, *n, *seed)
			if err != nil {
				return fmt.Errorf("%s: %w", e.dir, err)
			}
			fmt.Printf("| %s | %s |\n", e.dir, row)
			differ += more
		}
		if differ > 0 {
			return fmt.Errorf("%d runs differ from their replay", differ)
		}
		return nil
	}
}

func compareBranches(ctx context.Context, t campaign.Target, d *wire.Description, n int, seed uint64) (string, int, error) {
	g := &grove{layout: ijon.Layout{Header: d.Header, Record: d.Record, Kinds: d.Kinds, Most: d.Most}, rng: rand.New(rand.NewSource(int64(seed)))}
	growing, err := timeRunner(t, func(r *campaign.Runner) error { return g.grow(ctx, r, n) }) // with roots and snapshots
	if err != nil {
		return "", 0, err
	}
	t.SnapshotMemory = -1
	replaying, err := timeRunner(t, func(r *campaign.Runner) error { return g.replay(ctx, r) })
	each := func(d time.Duration) float64 { return d.Seconds() * 1e3 / float64(len(g.branches)) }
	return fmt.Sprintf("%d | %d | %.0f | %.0f", len(g.branches), g.differ, each(growing), each(replaying)), g.differ, err
}

// compareSteered searches until a report has n comparisons. Failing runs are compared like the others.
func compareSteered(ctx context.Context, t campaign.Target, _ *wire.Description, n int, seed uint64) (string, int, error) {
	searching, stop := context.WithCancel(ctx)
	defer stop()
	r, err := campaign.RunInTemp(searching, campaign.Config{
		Target: t, Seed: seed, Timeout: clusterTimeout, Steer: wire.SteerCheck,
		KeepGoing: true, Unminimized: true, ConfirmOnce: true,
		Progress: func(p campaign.Progress) {
			if p.Steering != nil && p.Steering.Compared >= uint64(n) {
				stop()
			}
		},
	})
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return "", 0, err
	}
	s := r.Steering
	if s == nil || s.Compared < uint64(n) {
		return "", 0, errors.New("the search ended too early")
	}
	if s.Differed > 0 {
		fmt.Fprintf(os.Stderr, "the first run that differs from its replay:\n%s", s.Differs)
	}
	return fmt.Sprintf("%d | %d | %d | %d", s.Runs, s.Branches, s.Compared, s.Differed), int(s.Differed), nil
}

// A grove is trees of random schedules, each of which continues an earlier one. There is a
// snapshot at each shared step, so they nest.
type grove struct {
	layout   ijon.Layout
	rng      *rand.Rand
	branches []branch
	differ   int
}

type branch struct {
	wire.Outcome
	cut bool
}

const (
	treeSize    = 30 // branches
	branchSize  = 2  // new events
	deepenEvery = 10 // so often a branch becomes the parent of the next
	wholeEvery  = 5  // so often one plays the recovery
)

// grow makes n branches.
func (g *grove) grow(ctx context.Context, r *campaign.Runner, n int) error {
	var parent []byte
	for i := 0; len(g.branches) < n; i++ {
		if i%treeSize == 0 {
			parent = sim.Random(g.rng, g.layout, branchSize, nil)
		}
		shared := (len(parent) - g.layout.Header) / g.layout.Record
		input := append(slices.Clone(parent), sim.Random(g.rng, g.layout, branchSize, nil)[g.layout.Header:]...)
		s := wire.Shortcut{Shared: shared + 1, Always: true, Cut: i%wholeEvery != 1}
		o, err := r.Branch(ctx, input, s)
		switch {
		case err != nil:
			return err
		case o.Played == nil:
			return errors.New(o.Text)
		case o.Played.NoSnapshots != "":
			return errors.New(o.Played.NoSnapshots)
		case o.Played.Skipped > 0:
			g.branches = append(g.branches, branch{o, s.Cut})
		}
		if i%deepenEvery == deepenEvery-1 && o.Fault == wire.OK {
			parent = input
		}
	}
	return nil
}

// replay runs each branch from its start, with a runner that has no snapshots.
func (g *grove) replay(ctx context.Context, r *campaign.Runner) error {
	for i, b := range g.branches {
		o, err := r.Branch(ctx, b.Input, wire.Shortcut{Cut: b.cut})
		if err != nil {
			return err
		}
		if o.Played == nil || o.Key != b.Key || o.Hash != b.Hash || o.Played.Hash != b.Played.Hash || o.Played.Digest != b.Played.Digest {
			g.differ++
			fmt.Fprintf(os.Stderr, "branch %d, of the schedule %x, has feedback %x and %+v; its replay %x and %+v\n", i, b.Input, b.Hash, b.Played, o.Hash, o.Played)
		}
	}
	return nil
}
