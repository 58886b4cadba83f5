package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/internal/fleet/bucket/buckettest"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/fleet/shard/shardtest"
)

// What a simulated search does. Random bytes stand for what is left after compression.
const (
	entryBytes   = 2 << 10
	reportBytes  = 100 << 10
	runsPerRound = 100
)

const roundsPerMinute = int(time.Minute / shard.DefaultPeriod)

// traffic runs the real protocol of shards with simulated searches, a store in memory and a
// simulated clock. It prints what one shard costs when every shard finds something in every
// round, and when none does; and how long a single find takes to reach all.
func traffic(flags *flag.FlagSet) action {
	minutes := flags.Int("minutes", 5, "simulate `N` minutes of each kind")
	return func(ctx context.Context, _ string) error {
		fmt.Println("| shards | busy: requests | kB | idle: requests | kB | one find reaches all in |\n|---|---|---|---|---|---|")
		for _, n := range []int{4, 16, 64, 256} {
			fmt.Printf("| %d |", n)
			var f *simulatedFleet
			for _, busy := range []bool{true, false} {
				f = &simulatedFleet{Fleet: shardtest.New(n), noise: rand.NewChaCha8([32]byte{}), busy: busy}
				t, err := f.run(ctx, n, *minutes)
				if err != nil {
					return err
				}
				each := float64(n * *minutes)
				fmt.Printf(" %.0f | %.0f |", float64(t.Requests)/each, float64(t.Up+t.Down)/each/1000)
			}
			took, err := f.spread(ctx)
			if err != nil {
				return err
			}
			fmt.Printf(" %v |\n", took)
		}
		return nil
	}
}

type simulatedFleet struct {
	*shardtest.Fleet
	noise *rand.ChaCha8
	busy  bool
	runs  uint64
}

func (f *simulatedFleet) random(n int) []byte {
	data := make([]byte, n)
	f.noise.Read(data) // it cannot fail
	return data
}

// run starts n shards, and returns the traffic from the start.
func (f *simulatedFleet) run(ctx context.Context, n, minutes int) (t buckettest.Traffic, err error) {
	f.Edit = func(c *shard.Config) {
		c.Report = func() (shard.Files, error) { return shard.Files{"coverage": f.random(reportBytes)}, nil }
	}
	for i := 1; i <= n && err == nil; i++ {
		_, err = f.Start(ctx, i)
	}
	for k := 0; k < minutes*roundsPerMinute && err == nil; k++ {
		err = f.round(ctx)
	}
	return f.Store.Traffic(), err
}

func (f *simulatedFleet) round(ctx context.Context) error {
	f.runs += runsPerRound
	for _, node := range f.Nodes {
		node.Progress(shard.Counts{Runs: f.runs})
		if node.Events = nil; f.busy {
			node.Find(f.random(entryBytes))
		}
	}
	return f.Round(ctx)
}

// spread returns the time until all shards have what one finds.
func (f *simulatedFleet) spread(ctx context.Context) (took time.Duration, err error) {
	name := f.Nodes[0].Find(f.random(entryBytes))
	for ; f.Holders(name) < len(f.Nodes) && err == nil; took += shard.DefaultPeriod {
		if took > time.Hour {
			return 0, fmt.Errorf("after an hour only %d of %d shards have an entry", f.Holders(name), len(f.Nodes))
		}
		err = f.round(ctx)
	}
	return took, err
}
