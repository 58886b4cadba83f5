package main

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

func runConfirm(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("confirm", stderr)
	n := flags.Int("n", 0, "try `N` runs (default enough that an unchanged bug is missed only once in 1000 times)")
	arg.searchFlags()
	out := printer{Writer: stdout}
	out.flag(flags)
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *n < 0 {
		return fmt.Errorf("ijongo confirm: -n %d (at least 1)", *n)
	}
	arg.Judges = true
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
	if !v.Failed() && in.LacksValue() != nil {
		return printOutcome(ctx, out, in, v.Outcome, in.Account(v), "")
	}
	text, again := report.Confirmation(in, v), ""
	if v.Result == rules.Fails && v.Tried > 1 {
		again = in.Path + ".again"
		if err := owned.Check(again, owned.Editable); err != nil {
			return err
		}
		if err := in.Save(again, v.Outcome.Input); err != nil {
			return err
		}
		text += arg.command(again, "replay") + "\n"
	}
	account := in.Account(v)
	account.Silent = 0 // similar inputs that are not decided have not failed either
	record := recordOf(in, v.Outcome, account, text)
	record.Again = again
	return cmp.Or(out.print("verdict", record, text), exitBy(record.Verdict))
}
