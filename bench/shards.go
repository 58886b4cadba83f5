package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/bench/stat"
)

// shards compares two shards of one worker each with one campaign of two workers. It counts
// runs per CPU second of all processes, which other work on the machine does not distort.
// Arguments after -- go to ijongo fuzz.
func shards(flags *flag.FlagSet) action {
	pkg := flags.String("package", "bench/testdata/lock", "fuzz the package in `DIR`")
	run := flags.String("run", "", "fuzz the function that matches `REGEXP`")
	execs := flags.Int("execs", 150, "make `N` runs with each worker")
	seeds := flags.Int("seeds", 3, "repeat with `N` seeds")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		// No failure counts, so that no time goes into shrinking.
		fuzz := func(own ...string) []string {
			return slices.Concat([]string{"-known", ".", "-run", *run}, own, flags.Args())
		}
		homes := []string{filepath.Join(dir, "both"), filepath.Join(dir, "1"), filepath.Join(dir, "2")}
		for _, home := range homes { // so that builds do not count
			if _, err := runsPerCPU(ctx, ijongo, *pkg, fuzz("-dir", home, "-execs", "1")); err != nil {
				return err
			}
		}
		fmt.Println("| seed | runs per CPU s: two workers | two shards | ratio |\n|---|---|---|---|")
		var ratios []float64
		for k := range *seeds {
			if err := forget(homes); err != nil {
				return err
			}
			seed, store := strconv.Itoa(k+1), "file://"+filepath.Join(dir, fmt.Sprint("store", k))
			shard := func(i int) []string {
				return fuzz("-dir", homes[i], "-seed", seed, "-workers", "1", "-execs", strconv.Itoa(*execs), "-store", store, "-shard", fmt.Sprint(i, "/2"))
			}
			workers, err := runsPerCPU(ctx, ijongo, *pkg, fuzz("-dir", homes[0], "-seed", seed, "-workers", "2", "-execs", strconv.Itoa(2**execs)))
			if err != nil {
				return err
			}
			sharded, err := runsPerCPU(ctx, ijongo, *pkg, shard(1), shard(2))
			if err != nil {
				return err
			}
			ratios = append(ratios, sharded/workers)
			fmt.Printf("| %s | %.1f | %.1f | %.2f |\n", seed, workers, sharded, sharded/workers)
		}
		fmt.Printf("\nTwo shards make %.2f of the runs of two workers.\n", stat.GeoMean(ratios))
		return nil
	})
}

// forget removes everything but the build from campaign directories.
func forget(homes []string) error {
	for _, home := range homes {
		entries, err := os.ReadDir(home)
		for _, e := range entries {
			if e.Name() != "build" {
				err = errors.Join(err, os.RemoveAll(filepath.Join(home, e.Name())))
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// runsPerCPU runs campaigns, each with its flags, at the same time.
func runsPerCPU(ctx context.Context, ijongo, dir string, campaigns ...[]string) (float64, error) {
	ends := make([]fuzzed, len(campaigns))
	g, ctx := errgroup.WithContext(ctx)
	for i, flags := range campaigns {
		g.Go(func() (err error) {
			ends[i], err = runFuzz(ctx, ijongo, dir, flags...)
			return err
		})
	}
	err := g.Wait()
	var runs, cpu float64
	for _, f := range ends {
		runs, cpu = runs+f.Runs, cpu+f.cpu.Seconds()
	}
	return runs / cpu, err
}
