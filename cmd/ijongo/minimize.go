package main

import (
	"context"
	"flag"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/wholefile"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// rateRuns is how often the schedule is run to see whether it is flaky.
const rateRuns = 20

func runMinimize(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("minimize", flag.ContinueOnError)
	out := flags.String("o", "", "write the shrunk schedule to `FILE` (default FILE.min beside it)")
	timeout := timeoutFlag(flags)
	file, err := oneFile(flags, argv, stdout)
	if err != nil {
		return err
	}
	s, err := openSchedule(ctx, "minimize", file, variant{}, *timeout, stderr)
	if err != nil {
		return err
	}
	defer s.runner.Fresh()
	if s.written {
		return s.shrinkScenario(ctx, *out, stdout)
	}
	all, err := campaign.Repeat(ctx, s.runner, s.input, "", rateRuns, false)
	if err != nil {
		return err
	}
	if all.Hits == 0 {
		return fmt.Errorf("ijongo minimize: %s does not fail (in %d runs)", file, rateRuns)
	}
	f := &campaign.Failure{Key: all.First.Key, Fault: all.First.Fault, Text: all.First.Text, Hits: all.Hits, Runs: rateRuns, Input: s.input}
	s.target.Logf("shrinking %s, which fails in %s runs", quote.Line(f.Key), f.Rate())
	smaller, err := s.minimize(ctx, f, nil)
	if err != nil {
		return err
	}
	if *out == "" {
		*out = s.path + ".min"
	}
	return s.write(smaller, *out, stdout)
}

// minimize is campaign.Minimize with its progress on standard error. An interrupt is no error.
func (s *schedule) minimize(ctx context.Context, f *campaign.Failure, counts func(text string) bool) ([]byte, error) {
	before := f.Text
	smaller, err := campaign.Minimize(ctx, s.runner, f, s.desc, counts, func(size int) { s.target.Logf("%d left", size) })
	if ctx.Err() != nil {
		s.target.Logf("interrupted; the result is the smallest so far")
		err = nil
	}
	if f.Fault == wire.Violated && campaign.Reworded(f.Key, before, f.Text) {
		s.target.Logf("the message has changed from %q to %q", campaign.Message(f.Key, before), campaign.Message(f.Key, f.Text))
	}
	return smaller, err
}

// write writes the smaller schedule in the format of the one that was read.
func (s *schedule) write(smaller []byte, path string, stdout io.Writer) error {
	before, unit := campaign.Size(s.input, s.desc)
	after, _ := campaign.Size(smaller, s.desc)
	if string(smaller) == string(s.input) {
		_, err := fmt.Fprintf(stdout, "%d %s: no smaller one found\n", before, unit)
		return err
	}
	if err := s.save(smaller, path); err != nil {
		return err
	}
	_, err := fmt.Fprintf(stdout, "%d %s, %d before: %s\n", after, unit, before, near(path))
	return err
}

// save writes another input in the format of the one that was read.
func (s *schedule) save(input []byte, path string) error {
	if s.goFile {
		input = args.Signature(s.desc.Args).GoFile(input)
	}
	return wholefile.Write(path, input, 0o644)
}
