package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/flake"
)

// recipes searches the tests of well-known modules with the same seeds twice: guided, and not.
func recipes(flags *flag.FlagSet) action {
	var v survey
	flags.IntVar(&v.most, "tests", 25, "run `N` tests of each module, drawn at random; 0 is all")
	seeds := flags.Int("seeds", 200, "run each test with `N` seeds")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		fmt.Println("| tests of | failures, seeds alone | CPU s | failures, guided | CPU s |\n|---|---|---|---|---|")
		for i, s := range subjects {
			if !which.MatchString(s.module) {
				continue
			}
			v.dir = filepath.Join(dir, fmt.Sprint(i))
			if err := s.fetch(ctx, v.dir); err != nil {
				return err
			}
			fmt.Printf("| %s |", s)
			if err := v.built(ctx, s, func(list []*flake.Test) error { return searchTwice(ctx, draw(list, v.most), *seeds) }); err != nil {
				return err
			}
			fmt.Println()
		}
		return nil
	}
}

// searchTwice prints how many different failures each search finds that depend on the seed, and its time.
func searchTwice(ctx context.Context, list []*flake.Test, seeds int) error {
	for _, guided := range []bool{false, true} {
		trials, err := searchTests(ctx, &flake.Search{Seeds: flake.Upto(seeds), Guided: guided}, list)
		if err != nil {
			return err
		}
		failures, cpu := 0, time.Duration(0)
		for _, t := range trials {
			cpu += t.CPU
			for _, f := range t.Flakes {
				if f.Kind == flake.Flaky || f.Kind == flake.Racy {
					failures++
				}
			}
		}
		fmt.Printf(" %d | %.0f |", failures, cpu.Seconds())
	}
	return nil
}
