package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/lab"
)

func runConfirm(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("confirm", stderr)
	n := flags.Int("n", 0, "try `N` runs (default enough that an unchanged bug is missed only once in 1000 times)")
	withFlag(flags, (*list)(&arg.With))
	out := printer{Writer: stdout}
	out.flag(flags)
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
	if err != nil {
		return err
	} else if ofScenario {
		return printVerdict(ctx, out, in, v, nil, "")
	}
	var text, again string
	switch key := quote.Line(v.Outcome.Key); {
	case v.Result == judge.Fixed:
		text = describeFix(lab.Rate(in.Recorded.Near), v.Tried-1)
	case v.Result == judge.FailsOtherwise:
		text = fmt.Sprintf("not confirmed: %s fails in another way: %s\n", near(in.Path), key)
	case v.Tried == 1:
		text = fmt.Sprintf("not fixed: %s fails as before: %s\n", near(in.Path), key)
	default:
		again = in.Path + ".again"
		if err := in.Save(again, v.Outcome.Input); err != nil {
			return err
		}
		text = fmt.Sprintf("not fixed: this input passes, but similar input %d fails as before: %s\n%s\n", v.Tried-1, key, arg.command(again, "replay"))
	}
	account := in.Account(v)
	account.Silent = 0 // similar inputs that are not decided have not failed either
	record := recordOf(in, v.Outcome, account, text)
	record.Again = again
	return cmp.Or(out.print("verdict", record, text), exitBy(record.Verdict))
}

// describeFix says what it is worth that n similar inputs have passed.
func describeFix(before lab.Rate, n int) string {
	text := fmt.Sprintf("fixed, as far as %s like it can tell: all pass\n", plural.Of(n, "input"))
	if before.Runs == 0 {
		return text + "The failure does not record how many similar inputs failed before the fix, so this may prove little.\n"
	}
	miss := "below 1e-9"
	if p := math.Pow(1-before.Least(), float64(n)); p >= 1e-9 {
		miss = fmt.Sprintf("of %.2g", p)
	}
	return text + fmt.Sprintf(`Before the fix %d of %d failed, so at least %.1f %% of all, with a confidence of 95 %%.
If the failure were still there and as frequent, all would pass with a probability %s.
A failure that has only become rarer is easier to miss.
`, before.Hits, before.Runs, 100*before.Least(), miss)
}
