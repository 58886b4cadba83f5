package main

import (
	"context"
	"fmt"
	"io"
	"math"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/repro"
)

func runConfirm(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("confirm", stderr)
	n := flags.Int("n", 0, "try `N` inputs (default enough to miss a failure as frequent as before once in 1000 times)")
	withFlag(flags, (*list)(&arg.With))
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *n < 0 {
		return fmt.Errorf("ijongo confirm: -n %d (at least 1)", *n)
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	v, ofScenario, err := in.Confirm(ctx, *n)
	switch {
	case err != nil:
		return err
	case ofScenario:
		return printVerdict(stdout, in, v, nil, "")
	case v.Result == repro.Passes:
		_, err := io.WriteString(stdout, describeFix(repro.Rate(in.Recorded.Near), v.Tried-1))
		return err
	case v.Result == repro.FailsOtherwise:
		return printFound(stdout, "not confirmed: %s fails in another way: %s\n", near(in.Path), quote.Line(v.Outcome.Key))
	case v.Tried == 1:
		return printFound(stdout, "not fixed: %s fails as before: %s\n", near(in.Path), quote.Line(v.Outcome.Key))
	}
	path := in.Path + ".again"
	if err := in.Save(path, v.Outcome.Input); err != nil {
		return err
	}
	return printFound(stdout, "not fixed: this input passes, but number %d of those like it fails as before: %s\n%s\n", v.Tried-1, quote.Line(v.Outcome.Key), arg.command(path, "replay"))
}

// describeFix says what it is worth that n similar inputs have passed.
func describeFix(before repro.Rate, n int) string {
	text := fmt.Sprintf("fixed, as far as %s like it can tell: all pass\n", plural.Of(n, "input"))
	if before.Runs == 0 {
		return text + "The failure does not record how many of them failed before the fix, so this may prove little.\n"
	}
	miss := "below 1e-9"
	if p := math.Pow(1-before.Least(), float64(n)); p >= 1e-9 {
		miss = fmt.Sprintf("of %.2g", p)
	}
	return text + fmt.Sprintf(`Before the fix %d of %d failed, so at least %.1f %% of all, with a confidence of 95 %%.
If the failure were still there and as frequent, all would pass with a probability %s.
One that has become rarer is missed more easily.
`, before.Hits, before.Runs, 100*before.Least(), miss)
}
