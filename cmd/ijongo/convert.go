package main

import (
	"context"
	"flag"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/internal/wholefile"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func runConvert(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("convert", flag.ContinueOnError)
	out := flags.String("o", "", "write the scenario to `FILE` instead of standard output")
	var v variant
	v.flags(flags)
	timeout := timeoutFlag(flags)
	file, err := oneFile(flags, argv, stdout)
	if err != nil {
		return err
	}
	s, err := openSchedule(ctx, "convert", file, v, *timeout, stderr)
	if err != nil {
		return err
	}
	defer s.runner.Fresh()
	if !s.desc.Scenarios || s.written && !s.searched {
		return fmt.Errorf("ijongo convert: %s is no byte input of a cluster (name one of a harness that calls cluster.Fuzz)", file)
	}
	converted, o, err := s.target.Info.Scenario(ctx, s.runner, s.target.Package.Dir, s.input)
	if err != nil {
		return err
	}
	if o.Fault == wire.OK {
		converted.Expect = s.recordedKey
		s.target.Logf("the input does not fail")
	}
	if *out != "" {
		return wholefile.Write(*out, converted.Format(), 0o644)
	}
	_, err = stdout.Write(converted.Format())
	return err
}

// shrinkScenario is ijongo minimize for a scenario.
func (s *schedule) shrinkScenario(ctx context.Context, out string, stdout io.Writer) error {
	f := s.scenario
	o, err := s.failing(ctx, "minimize")
	if err != nil {
		return err
	}
	s.target.Logf("shrinking %s, with seed %d", quote.Line(o.Key), f.Seed)
	if s.searched { // the result leaves the campaign
		s.target.Info.Stamp(f.Scenario, s.target.Package.Dir, o)
	}
	failure := &campaign.Failure{Key: o.Key, Fault: o.Fault, Text: o.Text, Hits: 1, Runs: 1, Input: f.Format()}
	text, err := s.minimize(ctx, failure, func(text string) bool {
		return replay.Expected(f.Scenario, wire.Outcome{Fault: o.Fault, Key: o.Key, Text: text})
	})
	if err != nil {
		return err
	}
	smaller, err := scenario.Parse(text)
	if err != nil {
		return err
	}
	if smaller.Expect == "" {
		smaller.Expect = o.Key
	}
	if smaller.Go, smaller.Tool = "", ""; o.Played != nil {
		smaller.Machines, smaller.Go, smaller.Tool = o.Played.Machines, o.Played.Go, campaign.Version()
	}
	if out == "" && s.searched {
		out = s.path + ".min" + campaign.ScenarioExt
	} else if out == "" {
		out = s.path + ".min"
	}
	if err := wholefile.Write(out, smaller.Format(), 0o644); err != nil {
		return err
	}
	_, err = fmt.Fprintf(stdout, "%s, %d before: %s\n", summary(smaller), len(f.Steps), near(out))
	return err
}

// failing gives the scenario a seed with which it fails as expected, and returns that outcome.
func (s *schedule) failing(ctx context.Context, command string) (wire.Outcome, error) {
	f := s.scenario
	v, err := replay.Judge(ctx, s.runner, f.Scenario, replay.Enough(f.Scenario))
	switch {
	case err != nil:
		return wire.Outcome{}, err
	case v.Result == replay.Inapplicable || v.Result == replay.Ineffective:
		return wire.Outcome{}, proves(f, v)
	case v.Result == replay.Passes || v.Unexpected:
		return wire.Outcome{}, fmt.Errorf("ijongo %s: %s does not fail as it expects, with %d seeds (ijongo replay -seeds N tries more)", command, s.path, v.Tried)
	}
	f.Seed = v.Seed
	s.input = f.Format()
	return v.Outcome, nil
}

// summary says how long a scenario is, and how reliably it fails.
func summary(s *scenario.Scenario) string {
	text := plural.Of(len(s.Steps), "step")
	if s.Seeds > 0 {
		text += fmt.Sprintf(" (fails with %d of %d other seeds)", s.Fails, s.Seeds)
	}
	return text
}
