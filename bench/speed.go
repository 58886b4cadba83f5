package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/bench/mutant"
)

func speed(flags *flag.FlagSet) action {
	benchtime := flags.Duration("benchtime", 2*time.Second, "time of one measurement")
	only := flags.Bool("raft", false, "measure the harness of etcd/raft only")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		if *only {
			return harness(ctx, ijongo, dir, *benchtime)
		}
		return errors.Join(
			hotPaths(ctx, *benchtime),
			harness(ctx, ijongo, dir, *benchtime),
			empty(ctx, ijongo, dir, *benchtime),
		)
	})
}

// hotPaths runs the benchmarks that are beside the code.
func hotPaths(ctx context.Context, d time.Duration) error {
	out, err := command(ctx, ".", "go", "test", "-run=^$", "-bench=.", "-benchmem", "-cpu=1", "-benchtime="+d.String(), "./runtime", "./runtime/fuzz")
	os.Stdout.Write(out)
	return err
}

var perCPU = regexp.MustCompile(`([0-9.e+]+) events/cpu-s`)

// harness compares events per CPU-second of etcd/raft: unmodified, instrumented without
// covergroups, and instrumented with everything.
func harness(ctx context.Context, ijongo, dir string, d time.Duration) error {
	all := []*raftHarness{
		{part: "features=off"},
		{part: "groups=off", sidecars: []string{"raft.ijon"}},
		{part: "features=on", sidecars: []string{"raft.ijon", "cover.ijon"}},
	}
	for i, h := range all {
		if err := h.build(ctx, ijongo, filepath.Join(dir, fmt.Sprint("harness", i))); err != nil {
			return err
		}
	}
	rates, err := inTurn(15, all, func(h *raftHarness, _ int) (float64, error) { return h.rate(ctx, d) })
	if err != nil {
		return err
	}
	plain, without, with := median(rates[0]), median(rates[1]), median(rates[2])
	fmt.Printf("etcd/raft, events per CPU-second: %.0f unmodified, %.0f instrumented without covergroups (%.2f), %.0f with all feedback (%.2f; %.2f of that without covergroups)\n",
		plain, without, without/plain, with, with/plain, with/without)
	return nil
}

// A raftHarness is a test binary of the example.
type raftHarness struct {
	part        string   // of BenchmarkEvents
	sidecars    []string // without any it is not instrumented
	dir, binary string
}

// build builds the example, or its instrumented copy in the directory to.
func (h *raftHarness) build(ctx context.Context, ijongo, to string) error {
	h.dir, h.binary = mutant.Example, to+".test"
	if h.sidecars != nil {
		args := []string{"instrument", "-hook", "-o", to}
		for _, s := range h.sidecars {
			args = append(args, "-annotations", s)
		}
		if _, err := command(ctx, h.dir, ijongo, append(args, ".")...); err != nil {
			return err
		}
		h.dir = to
	}
	_, err := command(ctx, h.dir, "go", "test", "-c", "-o", h.binary, ".")
	return err
}

// rate is the number of events per CPU-second in its part of BenchmarkEvents, on one
// processor, with the garbage collector set as in a campaign.
func (h *raftHarness) rate(ctx context.Context, d time.Duration) (float64, error) {
	out, err := command(ctx, h.dir, "env", "GOGC=400", h.binary,
		"-test.run=^$", "-test.bench=Events/"+h.part, "-test.cpu=1", "-test.benchtime="+d.String())
	if err != nil {
		return 0, err
	}
	m := perCPU.FindSubmatch(out)
	if m == nil {
		return 0, fmt.Errorf("no events/cpu-s in:\n%s", out)
	}
	return strconv.ParseFloat(string(m[1]), 64)
}

var goFuzzRate = regexp.MustCompile(`execs: [0-9]+ \(([0-9]+)/sec\)`)

// empty compares runs per second of a target that does nothing, with one worker.
func empty(ctx context.Context, ijongo, dir string, d time.Duration) error {
	pkg := filepath.Join(dir, "empty")
	if err := os.CopyFS(pkg, os.DirFS("bench/testdata/empty")); err != nil {
		return err
	}
	d = max(d, 4*time.Second) // go test -fuzz reports every three seconds
	rates, err := inTurn(3, []string{"go", ijongo}, func(engine string, _ int) (float64, error) {
		if engine == "go" {
			return goFuzz(ctx, pkg, d)
		}
		f, err := runFuzz(ctx, ijongo, pkg, "-workers=1", "-dir", filepath.Join(dir, "campaign"), "-time="+d.String())
		return f.Runs / f.Elapsed.Seconds(), err
	})
	if err != nil {
		return err
	}
	theirs, ours := median(rates[0]), median(rates[1])
	fmt.Printf("empty target, runs per second of one worker: %.0f go test -fuzz, %.0f ijongo (%.1f times)\n", theirs, ours, ours/theirs)
	return nil
}

// goFuzz returns the best rate that go test -fuzz reports for the empty target.
func goFuzz(ctx context.Context, pkg string, d time.Duration) (best float64, err error) {
	out, err := command(ctx, pkg, "go", "test", "-fuzz=FuzzEmpty", "-parallel=1", "-fuzztime="+d.String(), ".")
	if err != nil {
		return 0, err
	}
	all := goFuzzRate.FindAllSubmatch(out, -1)
	if len(all) == 0 {
		return 0, fmt.Errorf("no rate in:\n%s", out)
	}
	for _, m := range all {
		rate, err := strconv.ParseFloat(string(m[1]), 64)
		if err != nil {
			return 0, err
		}
		best = max(best, rate)
	}
	return best, nil
}
