package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// shrink minimizes a known failure behind random faults, with snapshots and without.
func shrink(flags *flag.FlagSet) action {
	example := flags.String("example", "examples/etcd", "the `DIRECTORY` of the harness")
	file := flags.String("scenario", "examples/etcd/found/renewed-lease.scenario", "the `FILE` of the failure")
	faults := flags.Int("faults", 25, "put `N` random faults before its steps")
	return func(ctx context.Context, dir string) error {
		known, err := readScenario(*file)
		if err != nil {
			return err
		}
		t, d, err := buildCluster(ctx, *example, known.Test, annotated, dir)
		if err != nil {
			return err
		}
		o, err := padFailure(ctx, t, d, known, *faults)
		if err != nil {
			return err
		}
		var results [2][]byte
		var cpu [2]time.Duration
		for i, memory := range []int64{0, -1} {
			t.SnapshotMemory = memory
			f := &campaign.Failure{Key: o.Key, Fault: o.Fault, Text: o.Text, Hits: 1, Runs: 1, Input: o.Input}
			cpu[i], err = timeRunner(t, func(r *campaign.Runner) (err error) {
				results[i], err = campaign.Minimize(ctx, r, f, d, nil, func(int) {})
				return err
			})
			if err != nil {
				return err
			}
		}
		if !bytes.Equal(results[0], results[1]) {
			return fmt.Errorf("with snapshots the result is\n%s\nand without\n%s", results[0], results[1])
		}
		result, err := scenario.Parse(results[0])
		if err != nil {
			return err
		}
		rating, err := timeRunner(t, func(r *campaign.Runner) error {
			_, err := repro.SeedRate(ctx, r, result, result.Seeds, func(wire.Outcome) bool { return false })
			return err
		})
		fmt.Printf("%s\n%.1f CPU s with snapshots, %.1f without: %.2f times; in both, %.1f s measure the rate of the result\n",
			results[0], cpu[0].Seconds(), cpu[1].Seconds(), cpu[1].Seconds()/cpu[0].Seconds(), rating.Seconds())
		return err
	}
}

// padFailure returns the first run of random faults and then the steps of known that fails as
// that expects.
func padFailure(ctx context.Context, t campaign.Target, d *wire.Description, known *scenario.Scenario, faults int) (wire.Outcome, error) {
	r := campaign.NewRunner(t, clusterTimeout)
	defer r.Fresh()
	for input := range randomSchedules(d.Layout, 20, faults) {
		s, _, err := repro.Convert(ctx, r, input)
		if err != nil {
			return wire.Outcome{}, err
		}
		s.Steps, s.Expect = append(s.Steps, known.Steps...), known.Expect
		if o, err := r.Run(ctx, s.Format(), false); err != nil || repro.Expected(s, o) {
			return o, err
		}
	}
	return wire.Outcome{}, errors.New("the failure does not come after any of 20 random schedules")
}
