package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// reuse runs random schedules of hashicorp/raft in memory as a search does: one after the other in one
// process. It compares the first ones with their replays, each of which has a new process.
func reuse(flags *flag.FlagSet) action {
	n := flags.Int("n", 10000, "run `N` schedules")
	compare := flags.Int("compare", 500, "compare and time the first `N`")
	return func(ctx context.Context, dir string) error {
		alone, d, err := buildCluster(ctx, "examples/hashicorp-raft/inmemory", "FuzzRaft", unannotated, dir)
		if err != nil {
			return err
		}
		alone.Env = []string{"KV=nosnapshots"} // a failure would end the process
		shared := alone
		shared.Env = []string{alone.Env[0], "IJONGO_REUSE=1"}
		if err := compareReuse(ctx, alone, shared, d.Layout, *compare); err != nil {
			return err
		}
		return watchReuse(ctx, shared, d.Layout, *n)
	}
}

// compareReuse prints how many timelines differ, and what runs cost.
func compareReuse(ctx context.Context, alone, shared campaign.Target, l wire.Layout, n int) error {
	runners := [2]*campaign.Runner{campaign.NewRunner(alone, clusterTimeout), campaign.NewRunner(shared, clusterTimeout)}
	var differ []int
	runs, simulated := 0, time.Duration(0)
	for input := range randomSchedules(l, n, anyLength) {
		replay, err1 := runners[0].Run(ctx, input, true)
		run, err2 := runners[1].Run(ctx, input, true)
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		runs, simulated = runs+1, simulated+length(replay)
		if !slices.Equal(run.Timeline, replay.Timeline) {
			differ = append(differ, runs)
		}
	}
	fmt.Printf("Of %d runs these differ from their replay, in the timeline or the hash of all decisions: %v\n", n, differ)
	fmt.Printf("A run simulates %.1f s.\n\n", simulated.Seconds()/float64(n))
	fmt.Println("| a run | CPU ms | simulated s per CPU s |\n|---|---|---|")
	for i, name := range []string{"of a replay: in a new process, twice or more", "of a search: after others"} {
		runners[i].Fresh()
		cpu, err := timeRuns(ctx, runners[i], randomSchedules(l, n, anyLength))
		if err != nil {
			return err
		}
		fmt.Printf("| %s | %.1f | %.0f |\n", name, 1000*cpu.Seconds()/float64(n), simulated.Seconds()/cpu.Seconds())
	}
	return nil
}

// watchReuse prints ten times which process makes the runs, and its memory.
func watchReuse(ctx context.Context, t campaign.Target, l wire.Layout, n int) error {
	runner := campaign.NewRunner(t, clusterTimeout)
	defer runner.Fresh()
	fmt.Println("\n| runs | that failed | process | resident MB | descriptors |\n|---|---|---|---|---|")
	runs, failed := 0, 0
	for input := range randomSchedules(l, n, anyLength) {
		o, err := runner.Run(ctx, input, false)
		if err != nil {
			return err
		}
		if o.Fault != wire.OK {
			failed++
		}
		if runs++; runs%max(1, n/10) == 0 {
			fmt.Printf("| %d | %d | %s |\n", runs, failed, describeHost(t.Binary))
		}
	}
	return nil
}

// describeHost is the fields for the process of a program that makes runs. Processes come and go
// meanwhile, so what cannot be read is left out.
func describeHost(program string) string {
	for _, pid := range rig.Running(func(file string) bool { return file == program }) {
		dir := fmt.Sprint("/proc/", pid)
		if env, _ := os.ReadFile(dir + "/environ"); bytes.Contains(env, []byte("IJONGO_RUN=")) {
			open, _ := os.ReadDir(dir + "/fd")
			return fmt.Sprintf("%d | %d | %d", pid, resident(pid)>>10, len(open))
		}
	}
	return "none | | "
}
