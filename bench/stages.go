package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// stages checks that the scenario of each bug fails and reaches all stages of the bug.
func stages(flags *flag.FlagSet) action {
	dir := flags.String("dir", ".ijongo/search", "keep builds in `DIR`")
	only := onlyFlag(flags, "leave out bugs whose names do not match `REGEXP`")
	sets := []string{figure.Tuning, figure.Apart}
	listFlag(flags, &sets, "sets", "check the bugs of the sets in `LIST`", "there are tuning and apart, of the small servers, and recent")
	reveal := flags.Bool("reveal", false, "show the names and stages of the servers that are set apart")
	return func(ctx context.Context, _ string) error {
		subjects, err := figure.Small(figure.SmallDir)
		if err != nil {
			return err
		}
		checked, wrong := 0, 0
		for _, s := range slices.Concat(subjects, figure.Subjects) {
			for _, b := range s.Bugs {
				if b.Stages == "" || !slices.Contains(sets, s.Set) || !only.MatchString(b.Name) {
					continue
				}
				r, err := runner.Reaches(ctx, filepath.Join(*dir, "builds"), &s, &b)
				if err != nil {
					return err
				}
				checked++
				if !r.Failed || len(r.Missed) > 0 {
					wrong++
				}
				fmt.Println(describeReach(&b, r, s.Hidden && !*reveal))
			}
		}
		switch {
		case checked == 0:
			return errors.New("-sets and -only select no bug with stages")
		case wrong > 0:
			return fmt.Errorf("%d of %d scenarios do not fail, or miss a stage", wrong, checked)
		}
		return nil
	}
}

func describeReach(b *runner.Bug, r *runner.Reach, hidden bool) string {
	verdict := "DOES NOT FAIL"
	if r.Failed {
		verdict = fmt.Sprint("fails with seed ", r.Seed)
	}
	if hidden {
		return fmt.Sprintf("a hidden bug: %s, and misses %d of its stages", verdict, len(r.Missed))
	}
	text := fmt.Sprintf("%s: %s; reaches %s", b.Name, verdict, stageNames(r.Reached))
	if len(r.Missed) > 0 {
		text += "; MISSES " + stageNames(r.Missed)
	}
	return text
}

func stageNames(stages []runner.Stage) string {
	if len(stages) == 0 {
		return "no stage"
	}
	var names []string
	for _, s := range stages {
		names = append(names, s.Name)
	}
	return strings.Join(names, ", ")
}
