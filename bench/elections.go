package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
)

// electionSidecar counts the elections that a server has won, without guiding the search.
const electionSidecar = `ijon 1
package github.com/hashicorp/raft
at (*Raft).runLeader entry : cover elected ; observe
`

// An electionSearch is a search of hashicorp/raft, with settings that avoid its frequent bugs.
type electionSearch struct {
	dir      string
	runs     int
	settings []string
}

var electionSearches = []electionSearch{
	{"examples/hashicorp-raft", 40, []string{"snapshots=off", "log=bbolt", "operator=off", "orders=scenarios"}},
	{"examples/hashicorp-raft/nodes", 2000, []string{"snapshots=false", "fastpath=false", "transfers=false", "membership=false"}},
}

// elections compares how many leaders a search of hashicorp/raft elects in a CPU second, as servers and as nodes.
func elections(flags *flag.FlagSet) action {
	seed := flags.Int("seed", 1, "search with seed `N`")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		fmt.Println("| harness | runs | elections | CPU s | elections per CPU s |\n|---|---|---|---|---|")
		for i, s := range electionSearches {
			won, cpu, err := s.count(ctx, ijongo, filepath.Join(dir, fmt.Sprint(i)), *seed)
			if err != nil {
				return err
			}
			fmt.Printf("| %s | %d | %d | %.1f | %.0f |\n", s.dir, s.runs, won, cpu.Seconds(), float64(won)/cpu.Seconds())
		}
		return nil
	})
}

// count returns the elections of the search, and its CPU time without the build.
func (s electionSearch) count(ctx context.Context, ijongo, dir string, seed int) (won uint64, cpu time.Duration, err error) {
	if err := writeFiles(dir, map[string]string{"count.ijon": electionSidecar}); err != nil {
		return 0, 0, err
	}
	args := []string{"fuzz", "-workers=1", "-shrink=off", fmt.Sprint("-seed=", seed), "-known=agree author",
		"-annotations=raft.ijon", "-annotations=" + filepath.Join(dir, "count.ijon")}
	for _, setting := range s.settings {
		args = append(args, "-set="+setting)
	}
	var campaign string
	// A short search comes first and makes the build, so that the measured search does not pay for it.
	for _, runs := range []int{5, s.runs} {
		campaign = filepath.Join(dir, fmt.Sprint(runs))
		own := []string{fmt.Sprint("-execs=", runs), "-dir=" + campaign, "."}
		if _, cpu, err = timeCommand(ctx, s.dir, ijongo, slices.Concat(args, own)...); err != nil {
			return 0, 0, err
		}
	}
	profile, err := cover.Read(cover.ProfileIn(campaign))
	if err != nil {
		return 0, 0, err
	}
	for _, item := range profile.Items {
		if item.Name == "elected" {
			return item.Bins[0].Hits, cpu, nil
		}
	}
	return 0, 0, fmt.Errorf("%s: the coverage has no item for elections", s.dir)
}
