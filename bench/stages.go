package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/bench/steer"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// stages measures how likely a search is to get each step of known failures right.
func stages(flags *flag.FlagSet) action {
	runs := flags.Int("n", 20, "make `N` runs of each variant")
	return func(ctx context.Context, dir string) error {
		if flags.NArg() == 0 || *runs < 1 {
			return errors.New("stages needs a positive -n, and scenarios (name files in examples/*/found)")
		}
		for _, file := range flags.Args() {
			s, err := measureStages(ctx, file, dir, *runs)
			if err != nil {
				return err
			}
			fmt.Println(s.Report(file))
		}
		return nil
	}
}

// measureStages plays a scenario in the example above its directory. Its triggers must be
// annotations of that example.
func measureStages(ctx context.Context, file, out string, runs int) (*steer.Stages, error) {
	s, err := readScenario(file)
	if err != nil {
		return nil, err
	}
	t, err := makeTarget(ctx, filepath.Dir(filepath.Dir(file)), s.Test+"$", build.Options{}, out)
	if err != nil {
		return nil, err
	}
	t.Env = append(append(t.Env, s.Build.Env...), wire.EnvKnown+"="+s.Build.Known)
	r := campaign.NewRunner(t, clusterTimeout)
	defer r.Fresh()
	quiet, _, err := repro.Convert(ctx, r, nil) // it names the machines
	if err != nil {
		return nil, err
	}
	return steer.MeasureStages(s, quiet.Machines, runs, func(c *scenario.Scenario) (bool, error) {
		o, err := r.Run(ctx, c.Format(), false)
		if err == nil && o.Played != nil && o.Played.Refused != nil {
			err = fmt.Errorf("%s: %s, in\n%s", file, o.Played.Refused.Text, c.Format())
		}
		return repro.Expected(s, o), err
	})
}

func readScenario(file string) (*scenario.Scenario, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	s, err := scenario.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s:%w", file, err)
	}
	return s, nil
}
