package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
)

var subjects = []subject{
	{module: "github.com/hashicorp/raft@v1.7.2", packages: "."},
	{module: "github.com/hashicorp/memberlist@v0.7.0", packages: "."},
	{module: "github.com/hashicorp/serf@v0.11.0", packages: "./serf"},
	{module: "google.golang.org/grpc@v1.85.0", packages: "./internal/transport", methods: true},
	{module: "golang.org/x/net@v0.64.0", packages: "./http2"},
	{module: "github.com/alicebob/miniredis/v2@v2.40.0", packages: "."},
	{module: "github.com/IBM/sarama@v1.62.0", packages: "."},
	{module: "github.com/hashicorp/yamux@v0.1.2", packages: ".", skip: "Large$"},
	{module: "github.com/gorilla/websocket@v1.5.3", packages: "."},
	{module: "github.com/jackc/puddle/v2@v2.2.4", packages: "."},
	{module: "github.com/centrifugal/centrifuge@v0.40.1", packages: "."},
	{module: "github.com/cockroachdb/pebble/v2@v2.1.7", packages: "./vfs ./record ./wal"},
	{module: "github.com/nats-io/nats-server/v2@v2.15.3", packages: "./server", run: "^TestJetStreamCluster"},
	{module: "go.etcd.io/etcd/tests/v3@v3.6.17", packages: "./integration/...", flags: []string{"-mod=mod"}}, // go.sum lacks the modules beside it
	{module: "go.etcd.io/raft/v3@v3.7.0", packages: "."},
	{module: "github.com/twmb/franz-go@v1.22.3", packages: "./pkg/kgo"},
}

// A result says how the tests of a subject did. What is in it was measured with one
// binary, but for Rebuilt.
type result struct {
	of subject

	Tests        int      // that do not skip themselves
	Plain, World int      // that pass in plain go test; of these, that pass with a seed
	Same         int      // that have the same hash twice
	Failed       []string // that pass in plain go test alone, and how they fail
	Differ       []string // that have two hashes

	Flakes   int
	Found    string // what ijongo test says of them
	Replays  int    // of failing runs
	Replayed int    // that were the same again
	Rebuilt  int    // of these, with a binary that was built again

	PlainWall, PlainCPU, WorldWall, WorldCPU time.Duration
}

// A survey measures subjects.
type survey struct {
	dir     string // for the module
	keep    store
	most    int           // tests of each subject; 0 is all
	limit   time.Duration // to look for flaky tests
	replays int           // of each failure
}

// tests runs the tests of well-known modules in plain go test and with seeds.
func tests(flags *flag.FlagSet) action {
	var v survey
	flags.IntVar(&v.most, "tests", 25, "run `N` tests of each module, drawn at random; 0 is all")
	flags.DurationVar(&v.limit, "for", 20*time.Second, "look for flaky tests for `D` in each module")
	flags.IntVar(&v.replays, "replays", 50, "repeat each failing seed `N` times, half of them after the tests are built again")
	flags.StringVar((*string)(&v.keep), "keep", "", "write the result of each module into `DIR`, and do not measure those that are there")
	ci := flags.Bool("ci", false, "print what ijongo test -ci reports instead, also for four modules as dependencies")
	against := flags.String("against", "", "compare the seeds per CPU second with those of another ijongo `COMMAND` instead")
	seeds := flags.Int("seeds", 100, "with -ci and -against, run each test with `N` seeds")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		v.dir = filepath.Join(dir, "module")
		if *ci || *against != "" {
			ijongo, err := buildCommand(ctx, dir)
			if err != nil {
				return err
			}
			if *ci {
				return v.gate(ctx, ijongo, which, *seeds)
			}
			return v.rates(ctx, []string{ijongo, *against}, *seeds)
		}
		return v.all(ctx, which)
	}
}

// all measures the subjects that match, and prints the table.
func (v *survey) all(ctx context.Context, which *regexp.Regexp) error {
	if v.keep != "" { // fails before anything is measured
		if err := os.MkdirAll(string(v.keep), 0o777); err != nil {
			return err
		}
	}
	var results []*result
	for _, s := range subjects {
		if !which.MatchString(s.module) {
			continue
		}
		r, err := v.result(ctx, s)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", s, err)
			continue
		}
		results = append(results, r)
	}
	printTests(results)
	return nil
}

// result measures a subject, unless that has been done.
func (v *survey) result(ctx context.Context, s subject) (*result, error) {
	name := strings.NewReplacer("/", "_", "@", "_").Replace(s.module) + ".json"
	r := &result{of: s}
	if ok, err := v.keep.load(name, r); ok || err != nil {
		return r, err
	}
	if err := v.measure(ctx, s, r); err != nil {
		return nil, err
	}
	return r, v.keep.save(name, r)
}

// measure runs the tests of the subject both ways, and then with many seeds. What fails
// is run again, also after the tests are built again.
func (v *survey) measure(ctx context.Context, s subject, r *result) (err error) {
	defer func() { err = errors.Join(err, os.RemoveAll(v.dir)) }()
	if err := s.fetch(ctx, v.dir); err != nil {
		return err
	}
	var flakes []*flake.Flake
	err = v.built(ctx, s, func(list []*flake.Test) error {
		if err := r.compare(ctx, draw(list, v.most)); err != nil {
			return err
		}
		trials, err := searchTests(ctx, &flake.Search{Seeds: flake.Upto(0), Guided: true, For: v.limit}, draw(list, v.most))
		if err != nil {
			return err
		}
		for _, t := range trials {
			flakes = append(flakes, t.Flakes...)
		}
		return r.replay(ctx, list, flakes, v.replays-v.replays/2)
	})
	if err != nil || len(flakes) == 0 {
		return err
	}
	if err := r.describe(flakes); err != nil {
		return err
	}
	before := r.Replays
	err = v.built(ctx, s, func(list []*flake.Test) error { return r.replay(ctx, list, flakes, v.replays/2) })
	r.Rebuilt = r.Replays - before
	return err
}

// built calls f with the tests of a subject while their binaries exist.
func (v *survey) built(ctx context.Context, s subject, f func([]*flake.Test) error) error {
	scratch, err := flake.NewScratch()
	if err != nil {
		return err
	}
	list, err := s.build(ctx, v.dir, scratch)
	if err == nil {
		err = f(list)
	}
	return errors.Join(err, scratch.Remove())
}

// draw returns n tests at random, the same ones each time; 0 is all.
func draw[T any](list []T, n int) []T {
	if n == 0 || len(list) <= n {
		return list
	}
	list = slices.Clone(list)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list[:n]
}

// compare runs tests in plain go test, one after the other, as many use fixed ports, and
// meanwhile each of them twice with a seed.
func (r *result) compare(ctx context.Context, list []*flake.Test) error {
	plain, seeded, again := make([]*flake.Run, len(list)), make([]*flake.Run, len(list)), make([]*flake.Run, len(list))
	var errs [2]error
	var both sync.WaitGroup
	both.Go(func() {
		for i, t := range list {
			if plain[i], errs[0] = t.Binary.Plain(ctx, t.Name); errs[0] != nil {
				return
			}
		}
	})
	both.Go(func() {
		for i, t := range list {
			if seeded[i], errs[1] = t.Binary.Run(ctx, t.Name, flake.Calm(0)); errs[1] != nil {
				return
			}
			if again[i], errs[1] = t.Binary.Run(ctx, t.Name, flake.Calm(0)); errs[1] != nil {
				return
			}
		}
	})
	both.Wait()
	if err := errors.Join(errs[:]...); err != nil {
		return err
	}
	for i, t := range list {
		if plain[i].Outcome == flake.Skip {
			continue
		}
		if err := r.add(ctx, t, plain[i], seeded[i], again[i]); err != nil {
			return err
		}
	}
	return nil
}

// add counts a test that has run in plain go test, and twice with a seed.
func (r *result) add(ctx context.Context, t *flake.Test, plain, seeded, again *flake.Run) error {
	r.Tests++
	r.PlainWall, r.PlainCPU = r.PlainWall+plain.Wall, r.PlainCPU+plain.CPU
	r.WorldWall, r.WorldCPU = r.WorldWall+seeded.Wall, r.WorldCPU+seeded.CPU
	if seeded.Hash != "" && seeded.Hash == again.Hash && seeded.Same(again.Failure) {
		r.Same++
	} else {
		what := "has two outcomes with one seed"
		if seeded.Outcome == flake.Killed {
			what = "has not ended with a seed after a minute"
		}
		r.Differ = append(r.Differ, strings.TrimSpace(t.Name+" "+what+" "+strings.Join(seeded.Leaks, ", ")))
	}
	if plain.Failed() {
		return nil
	}
	r.Plain++
	if !seeded.Failed() {
		r.World++
		return nil
	}
	passed, err := others(ctx, t)
	r.Failed = append(r.Failed, fmt.Sprintf("%s fails with seed 0, and passes with %d of %d others: %s", t.Name, passed, otherSeeds, seeded.Failure))
	fmt.Fprintln(os.Stderr, r.Failed[len(r.Failed)-1])
	return err
}

const otherSeeds = 9

// others counts the seeds with which a test passes that fails with seed 0. If there are
// some, the order of its goroutines decides.
func others(ctx context.Context, t *flake.Test) (passed int, err error) {
	for seed := range uint64(otherSeeds) {
		r, err := t.Binary.Run(ctx, t.Name, flake.Calm(seed+1))
		if err != nil {
			return passed, err
		}
		if r.Outcome == flake.Killed {
			break // so would the others be
		}
		if !r.Failed() {
			passed++
		}
	}
	return passed, nil
}

// searchTests looks for flaky tests, on all cores.
func searchTests(ctx context.Context, s *flake.Search, list []*flake.Test) ([]*flake.Trial, error) {
	all := make(chan []*flake.Test, 1)
	all <- list
	close(all)
	s.Workers, s.Found = runtime.GOMAXPROCS(0), func(*flake.Flake) {}
	return s.Run(ctx, all)
}

// replay runs failures again.
func (r *result) replay(ctx context.Context, list []*flake.Test, flakes []*flake.Flake, times int) error {
	for _, f := range flakes {
		if f.Failure.Outcome == flake.Killed {
			continue // it has no end that could be the same
		}
		i := slices.IndexFunc(list, func(t *flake.Test) bool { return t.Binary.Package == f.Package && t.Name == f.Test })
		for range times {
			again, err := list[i].Binary.Run(ctx, list[i].Name, f.World)
			if err != nil {
				return err
			}
			r.Replays++
			if again.Hash == f.Hash {
				r.Replayed++
			}
		}
	}
	return nil
}

func (r *result) describe(flakes []*flake.Flake) error {
	var b strings.Builder
	text := format.Text{W: &b, Again: func(f *flake.Flake) string { return fmt.Sprintf("seed %d of %s", f.Seed, f.Package) }}
	err := text.Flakes(flakes)
	r.Flakes, r.Found = len(flakes), b.String()
	return err
}

// printTests prints the table, and below it each test that does not do as in plain go test.
func printTests(results []*result) {
	fmt.Println("| tests of | tests | pass in plain go test | of these with a seed | same run twice | failures found | plain, wall / CPU s | with a seed, wall / CPU s |\n|---|---|---|---|---|---|---|---|")
	seconds := func(wall, cpu time.Duration) string { return fmt.Sprintf("%.0f / %.1f", wall.Seconds(), cpu.Seconds()) }
	var all result
	for _, r := range results {
		fmt.Printf("| %s | %d | %d | %d | %d | %d | %s | %s |\n", r.of, r.Tests, r.Plain, r.World, r.Same, r.Flakes, seconds(r.PlainWall, r.PlainCPU), seconds(r.WorldWall, r.WorldCPU))
		all.Tests, all.Plain, all.World, all.Same = all.Tests+r.Tests, all.Plain+r.Plain, all.World+r.World, all.Same+r.Same
		all.Replays, all.Replayed, all.Rebuilt = all.Replays+r.Replays, all.Replayed+r.Replayed, all.Rebuilt+r.Rebuilt
	}
	percent := func(n, of int) float64 { return 100 * float64(n) / float64(max(of, 1)) }
	fmt.Printf("\nOf %d tests that pass in plain go test %d pass with a seed, %.2f %%. Of %d tests %d are the same run twice, %.2f %%.\n",
		all.Plain, all.World, percent(all.World, all.Plain), all.Tests, all.Same, percent(all.Same, all.Tests))
	fmt.Printf("%d of %d failing runs were the same again, %d of them after the tests were built again.\n", all.Replayed, all.Replays, all.Rebuilt)
	for _, r := range results {
		for _, line := range slices.Concat(r.Failed, r.Differ) {
			fmt.Printf("\n%s %s\n", r.of.module, line)
		}
		fmt.Print(r.Found)
	}
}
