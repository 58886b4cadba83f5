package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/sim"
)

// branchExamples have a process for each machine.
var branchExamples = []struct{ dir, target string }{
	{"examples/register", "FuzzRepaired"},
	{"examples/hashicorp-raft", "FuzzServers"},
	{"examples/nats", "FuzzStream"},
	{"examples/etcd", "FuzzEtcd"},
}

// branches continues clusters from snapshots, and compares each branch with a run from the start.
func branches(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("branches", flag.ContinueOnError)
	n := flags.Int("n", 300, "compare `N` branches of each example")
	dir, which, remove, err := beginSome(flags, args)
	if err != nil {
		return err
	}
	defer remove()
	fmt.Println("| example | branches | that differ from their replay | CPU ms of a branch | of its replay |\n|---|---|---|---|---|")
	differ := 0
	for i, e := range branchExamples {
		if !which.MatchString(e.dir) {
			continue
		}
		t, d, err := buildAnnotated(ctx, e.dir, e.target, filepath.Join(dir, fmt.Sprint(i)))
		if err != nil {
			return err
		}
		g := &grove{layout: ijon.Layout{Header: d.Header, Record: d.Record, Kinds: d.Kinds, Most: d.Most}, rng: rand.New(rand.NewSource(1))}
		if err := g.grow(ctx, t, *n); err != nil {
			return fmt.Errorf("%s: %w", e.dir, err)
		}
		if err := g.replay(ctx, t); err != nil {
			return fmt.Errorf("%s: %w", e.dir, err)
		}
		each := func(d time.Duration) float64 { return d.Seconds() * 1e3 / float64(len(g.branches)) }
		fmt.Printf("| %s | %d | %d | %.0f | %.0f |\n", e.dir, len(g.branches), g.differ, each(g.growing), each(g.replaying))
		differ += g.differ
	}
	if differ > 0 {
		return fmt.Errorf("%d branches differ", differ)
	}
	return nil
}

// buildAnnotated builds an example as ijongo fuzz does.
func buildAnnotated(ctx context.Context, dir, name, out string) (campaign.Target, *wire.Description, error) {
	t, err := makeTarget(ctx, dir, "^"+name+"$", build.Options{Target: name}, out)
	if err != nil {
		return t, nil, err
	}
	d, err := campaign.Describe(ctx, t, time.Minute)
	return t, d, err
}

// A grove is trees of random schedules, each of which continues an earlier one. There is a
// snapshot at each shared step, so they nest.
type grove struct {
	layout   ijon.Layout
	rng      *rand.Rand
	branches []branch

	differ             int
	growing, replaying time.Duration // CPU time; the first includes roots and snapshots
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
func (g *grove) grow(ctx context.Context, t campaign.Target, n int) error {
	r, before := campaign.NewRunner(t, clusterTimeout), childrenCPU()
	defer func() {
		r.Fresh()
		g.growing = childrenCPU() - before
	}()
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

// replay runs each branch from its start, in another process, which has no snapshots.
func (g *grove) replay(ctx context.Context, t campaign.Target) error {
	t.SnapshotMemory = -1
	r, before := campaign.NewRunner(t, clusterTimeout), childrenCPU()
	defer func() {
		r.Fresh()
		g.replaying = childrenCPU() - before
	}()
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
