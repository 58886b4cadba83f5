package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math"
	"path/filepath"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
)

func runConfirm(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("confirm", flag.ContinueOnError)
	n := flags.Int("n", 0, "try `N` inputs (default enough to miss a failure as frequent as before once in 1000 times)")
	var with list
	withFlag(flags, &with)
	timeout := timeoutFlag(flags)
	file, err := oneFile(flags, argv, stdout)
	if err != nil {
		return err
	}
	if *n < 0 {
		return fmt.Errorf("ijongo confirm: -n %d (at least 1)", *n)
	}
	s, err := openSchedule(ctx, "confirm", file, variant{with: with}, *timeout, stderr)
	if err != nil {
		return err
	}
	defer s.runner.Fresh()
	if s.written {
		return s.judge(ctx, *n, false, stdout)
	}
	before, err := s.recorded()
	if err != nil {
		return fmt.Errorf("ijongo confirm: %s: %w", file, err)
	}
	if *n == 0 {
		*n = campaign.Others(s.desc)
		if before.Near.Hits > 0 {
			*n = max(*n, before.Near.Enough())
		}
	}
	o, err := s.runner.Run(ctx, s.input, false)
	if err != nil {
		return err
	}
	if o.FailsWith(before.Key) {
		fmt.Fprintf(stdout, "not fixed: %s fails as before: %s\n", near(s.path), quote.Line(o.Key))
		return errFound
	}
	return s.confirm(ctx, before, *n, stdout)
}

// recorded is the failure that the input is of.
func (s *schedule) recorded() (*campaign.Failure, error) {
	f, err := campaign.LoadFailure(filepath.Dir(s.path))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New("not the input of a recorded failure (name one, such as .ijongo/FuzzXxx/failures/NAME)")
	}
	if err != nil {
		return nil, err
	}
	if f.Near.Hits == 0 && f.Near.Runs > 0 {
		return nil, fmt.Errorf("none of %s like it failed before either, so that nothing can be learned from them (search again: ijongo fuzz)", plural.Of(f.Near.Runs, "input"))
	}
	return f, nil
}

// confirm tries inputs like the one that failed.
func (s *schedule) confirm(ctx context.Context, before *campaign.Failure, n int, stdout io.Writer) error {
	tried := 0
	for o, err := range campaign.Around(ctx, s.runner, s.input, s.desc, n) {
		if err != nil {
			return err
		}
		if tried++; !o.FailsWith(before.Key) {
			continue
		}
		path := s.path + ".again"
		if err := s.save(o.Input, path); err != nil {
			return err
		}
		fmt.Fprintf(stdout, "not fixed: this input passes, but number %d of those like it fails as before: %s\n%s\n", tried, quote.Line(o.Key), selfCommand("replay", pathArg(path)))
		return errFound
	}
	if before.Near.Runs == 0 {
		_, err := fmt.Fprintf(stdout, `fixed, as far as %s like it can tell: all pass
The failure does not record how many of them failed before the fix, so this may prove little.
`, plural.Of(n, "input"))
		return err
	}
	least := before.Near.Least()
	_, err := fmt.Fprintf(stdout, `fixed, as far as %s like it can tell: all pass
Before the fix %d of %d failed, so at least %.1f %% of all, with a confidence of 95 %%.
If the failure were still there and as frequent, all would pass with a probability %s.
One that has become rarer is missed more easily.
`, plural.Of(n, "input"), before.Near.Hits, before.Near.Runs, 100*least, probability(math.Pow(1-least, float64(n))))
	return err
}

func probability(p float64) string {
	if p < 1e-9 {
		return "below 1e-9"
	}
	return fmt.Sprintf("of %.2g", p)
}
