package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
)

// An arm is a way of searching.
type arm struct {
	name     string
	feedback []string
}

var guidance = []string{"edges", "set", "max", "bins", "archive"}

var arms = []arm{
	{"guided", guidance},
	{"random", nil}, // which tunes the length of its runs
}

// A hit is the result of one campaign.
type hit struct {
	found  bool
	key    string
	after  time.Duration
	runs   uint64
	events uint64
	size   int // of the minimized schedule
}

func find(flags *flag.FlagSet) action {
	seeds := flags.Int("seeds", 10, "campaigns of each arm")
	first := flags.Uint64("first", 1, "seed of the first")
	limit := flags.Duration("time", time.Minute, "longest campaign")
	pkg := flags.String("package", "./examples/etcd-raft", "package of the fuzz test")
	return func(ctx context.Context, dir string) error {
		target, err := makeTarget(ctx, *pkg, "", build.Options{}, dir)
		if err != nil {
			return err
		}
		hits := make([][]hit, len(arms))
		fmt.Printf("%5s %-6s %8s %8s %10s %9s  %s\n", "seed", "arm", "seconds", "runs", "events", "minimised", "violated")
		for seed := *first; seed < *first+uint64(*seeds); seed++ {
			for i, a := range arms {
				h, err := search(ctx, target, a, seed, *limit, filepath.Join(dir, a.name, strconv.FormatUint(seed, 10)))
				if err != nil {
					return err
				}
				hits[i] = append(hits[i], h)
				fmt.Printf("%5d %-6s %8.2f %8d %10d %9d  %s\n", seed, a.name, h.after.Seconds(), h.runs, h.events, h.size, h.key)
			}
		}
		for i, a := range arms {
			fmt.Println(sum(a, hits[i]))
		}
		return nil
	}
}

// makeTarget builds a fuzz function: the only one that matches which.
func makeTarget(ctx context.Context, pkg, which string, o build.Options, dir string) (campaign.Target, error) {
	p, err := build.Find(ctx, pkg)
	if err != nil {
		return campaign.Target{}, err
	}
	name, err := p.Select(which)
	if err != nil {
		return campaign.Target{}, err
	}
	b, err := build.Build(ctx, p, o, filepath.Join(dir, "build"), func(string, ...any) {})
	if err != nil {
		return campaign.Target{}, err
	}
	return campaign.Target{Binary: b.Path, Dir: p.Dir, Name: name}, nil
}

// search is a campaign of one worker that ends with its first failure.
func search(ctx context.Context, t campaign.Target, a arm, seed uint64, limit time.Duration, dir string) (h hit, err error) {
	begin := time.Now()
	r, err := trial.RunIn(ctx, dir, campaign.Config{
		Target: t, Time: limit, Seed: seed, Workers: 1, Feedback: a.feedback, Timeout: campaign.DefaultTimeout,
		Failed: func(f *campaign.Failure) {
			if !h.found {
				h.found, h.key, h.after = true, f.Key, time.Since(begin)
			}
		},
	})
	if err != nil {
		return h, err
	}
	if !h.found {
		h.after = time.Since(begin)
	}
	for _, f := range r.Found {
		h.size = f.Size
	}
	h.runs, h.events = r.Runs, r.Events
	return h, nil
}

// sum summarises an arm. A campaign that found nothing counts with its whole time.
func sum(a arm, hits []hit) string {
	var seconds, sizes []float64
	for _, h := range hits {
		seconds = append(seconds, h.after.Seconds())
		if h.found {
			sizes = append(sizes, float64(h.size))
		}
	}
	return fmt.Sprintf("%s: found %d of %d, median %.2f s, longest %.2f s; schedules of at most %.0f events",
		a.name, len(sizes), len(hits), median(seconds), slices.Max(seconds), slices.Max(append(sizes, 0)))
}
