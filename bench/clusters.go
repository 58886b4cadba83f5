package main

import (
	"context"
	"flag"
	"fmt"
	"iter"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/rig"
	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// clusterExamples are fuzz functions with whole servers in which nothing is to be found.
var clusterExamples = []struct{ dir, target string }{
	{"examples/register", "FuzzRepaired"},
	{"examples/hashicorp-raft", "FuzzServers"},
	{"examples/hashicorp-raft/inmemory", "FuzzRaft"},
	{"examples/nats", "FuzzStream"},
	{"examples/etcd", "FuzzEtcd"},
	{"examples/etcd", "FuzzMembers"},
	{"examples/etcd", "FuzzSteady"},
	{"examples/etcd", "FuzzAlone"},
}

// clusters runs random schedules of whole servers, each at least twice, and compares who had
// the turn when on all machines, and which code has run how often.
func clusters(flags *flag.FlagSet) action {
	n := flags.Int("n", 100, "run `N` schedules of each example")
	times := flags.Int("times", 2, "run each schedule `N` times")
	verbose := flags.Bool("v", false, "print how each schedule fails")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		fmt.Println("| example | schedules | runs that differed from the first | schedules that failed | simulated s of a run | CPU s of a run | simulated s per CPU s |\n|---|---|---|---|---|---|---|")
		for i, e := range clusterExamples {
			if !which.MatchString(e.dir + "/" + e.target) {
				continue
			}
			r, err := compareRuns(ctx, e.dir, e.target, filepath.Join(dir, fmt.Sprint(i)), *n, *times, *verbose)
			if err != nil {
				return err
			}
			runs := float64(min(r.schedules, timedRuns))
			fmt.Printf("| %s, %s | %d | %d | %d | %.1f | %.3f | %.0f |\n", e.dir, e.target, r.schedules, r.differ, r.failed,
				r.simulated.Seconds()/runs, r.cpu.Seconds()/runs, r.simulated.Seconds()/r.cpu.Seconds())
		}
		return nil
	}
}

// clusterTimeout is for a run of whole servers, also on a busy machine.
const clusterTimeout = 10 * time.Minute

type compared struct {
	schedules, differ, failed int
	simulated, cpu            time.Duration // of those that are timed
}

// timedRuns is how many schedules run once more for their time.
const timedRuns = 40

// compareRuns builds an example and runs n random schedules, each several times.
func compareRuns(ctx context.Context, dir, name, out string, n, times int, verbose bool) (r compared, err error) {
	t, d, err := buildCluster(ctx, dir, name, []string{}, out)
	if err != nil {
		return r, err
	}
	runner := process.NewRunner(t, clusterTimeout)
	each := func(yield func([]byte) bool) {
		for input := range randomSchedules(d.Layout, n) {
			for range times {
				if !yield(input) {
					return
				}
			}
		}
	}
	var first wire.Outcome
	run := 0
	for o, err := range runner.Each(ctx, each, true) {
		if err != nil {
			return r, err
		}
		if run%times == 0 {
			first = o
			if r.schedules++; r.schedules <= timedRuns {
				r.simulated += length(o)
			}
			if o.Ending != wire.OK {
				r.failed++
				if verbose {
					fmt.Fprintf(os.Stderr, "%s, schedule %d: %s\n", name, r.schedules-1, o.Text)
				}
			}
		} else if first.Hash != o.Hash || !slices.Equal(first.Timeline, o.Timeline) {
			r.differ++
			if verbose {
				fmt.Fprintf(os.Stderr, "%s, schedule %d: another run\n", name, r.schedules-1)
			}
		}
		run++
	}
	runner.Fresh()
	r.cpu, err = timeRuns(ctx, runner, randomSchedules(d.Layout, min(n, timedRuns)))
	return r, err
}

// buildCluster builds a fuzz function of an example, and describes it. Nil sidecars are those that ijongo fuzz finds.
func buildCluster(ctx context.Context, dir, name string, sidecars []string, out string) (t process.Target, d *wire.Description, err error) {
	p, err := build.Find(ctx, dir)
	if err != nil {
		return t, nil, err
	}
	b, err := build.Build(ctx, p, build.Options{Target: name, Annotations: sidecars}, filepath.Join(out, "build"), func(string, ...any) {})
	if err != nil {
		return t, nil, err
	}
	t = process.Target{Binary: b.Path, Dir: p.Dir, Name: name}
	d, err = process.Describe(ctx, t, time.Minute)
	return t, d, err
}

// timeRuns is the CPU time of runs as a search makes them, without a timeline.
func timeRuns(ctx context.Context, runner *process.Runner, inputs iter.Seq[[]byte]) (time.Duration, error) {
	before := rig.ChildrenCPU()
	for _, err := range runner.Each(ctx, inputs, false) {
		if err != nil {
			return 0, err
		}
	}
	runner.Fresh()
	return rig.ChildrenCPU() - before, nil
}

// randomSchedules returns n schedules of up to 40 faults, or up to 400 events of a cluster that goes step by step.
func randomSchedules(l wire.Layout, n int) iter.Seq[[]byte] {
	layout := probe.Layout{Header: l.Header, Record: l.Record, Kinds: l.Kinds, Most: l.Most}
	longest := 40
	if !l.IsCluster() {
		longest = 400
	}
	return func(yield func([]byte) bool) {
		for seed := range int64(n) {
			rng := rand.New(rand.NewSource(seed))
			if !yield(sim.Random(rng, layout, rng.Intn(longest+1), nil)) {
				return
			}
		}
	}
}

// length is the simulated time of a run, with which the last line of its timeline begins.
func length(o wire.Outcome) time.Duration {
	var seconds float64
	if n := len(o.Timeline); n > 0 {
		fmt.Sscan(o.Timeline[n-1], &seconds)
	}
	return time.Duration(seconds * float64(time.Second))
}
