package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
)

// lock searches examples/dbft for its known liveness lock.
func lock(flags *flag.FlagSet) action {
	seeds := flags.Int("seeds", 10, "search with the seeds 1 to `N`")
	runs := flags.Int("runs", 500, "end a search after `N` runs")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		if *seeds < 1 || *runs < 1 {
			return errors.New("-seeds and -runs must be at least 1")
		}
		fmt.Println("| seed | runs | failure | steps after shrinking |\n|---|---|---|---|")
		for seed := 1; seed <= *seeds; seed++ {
			out, err := command(ctx, ".", ijongo, "fuzz", "-json", "-workers=1", fmt.Sprint("-seed=", seed), fmt.Sprint("-execs=", *runs),
				"-set", "faulty=none", "-seek", "liveness", "-dir", filepath.Join(dir, fmt.Sprint(seed)), "./examples/dbft")
			if broken(err) {
				return err
			}
			var end struct{ Runs int }
			failure := folder.Failure{Key: "none"}
			if err := errors.Join(decodeLines(out, "end", &end), decodeLines(out, "failure", &failure)); err != nil {
				return err
			}
			fmt.Printf("| %d | %d | %s | %d |\n", seed, end.Runs, failure.Key, failure.Size)
		}
		return nil
	})
}
