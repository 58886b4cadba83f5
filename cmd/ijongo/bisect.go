package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/repro"
)

func runBisect(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	var b stored.Bisection
	arg, flags := newInputArg("bisect", stderr)
	flags.StringVar(&b.Module, "module", "", "try the versions of `MODULE`")
	flags.IntVar(&b.Runs, "around", repro.BisectRule.Least, "try `N` similar runs and N random runs before a version passes; the default rises for a rare failure")
	flags.Func("versions", "try only the versions in `RANGE`, such as v3.5..v3.6", func(text string) (err error) {
		b.Among, err = annot.ParseVersionRange(text)
		return err
	})
	err := arg.parse(argv)
	switch {
	case err != nil:
		return err
	case b.Module == "":
		return errors.New("ijongo bisect: no module (write -module go.etcd.io/raft/v3, say)")
	case b.Runs < 0:
		return fmt.Errorf("ijongo bisect: -around %d (at least 0)", b.Runs)
	}
	if b.File, err = arg.read(ctx); err != nil {
		return err
	}
	b.Options, b.ByRule = arg.Options, !givenFlags(flags)["around"]
	b.Judged = func(r *stored.Release) error {
		result, detail := describeRelease(r)
		_, err := fmt.Fprintf(stdout, "%-10s %s%s\n", r.Version, result, detail)
		return err
	}
	releases, first, last, err := b.Run(ctx)
	if err != nil {
		return err
	}
	if now := &releases[first]; !now.Fails() {
		result, detail := describeRelease(now)
		return fmt.Errorf("ijongo bisect: %s %s: %s%s (name a scenario or input that fails with this version)", b.Module, now.Version, result, detail)
	}
	return printFound(stdout, "%s\n", describeRange(releases, first, last))
}

// describeRelease says in a few words what has come of a release, and then the rest.
func describeRelease(r *stored.Release) (result, detail string) {
	if r.Err != nil {
		line, _, _ := strings.Cut(r.Err.Error(), "\n")
		return "does not build", ": " + strings.TrimSuffix(line, ":")
	}
	switch key := ": " + quote.Line(r.Outcome.Key); {
	case r.Result == judge.Inapplicable:
		return judge.NoLongerApplies, ": " + quote.Line(r.Why)
	case r.Result == judge.Ineffective:
		return judge.NoLongerApplies, ": " + quote.Line(r.Idle[0].Why)
	case r.Result == judge.Unrepeated:
		return "does not repeat the recorded run", ": " + quote.Line(r.Departure)
	case r.Result == judge.FailsOtherwise:
		return "fails in another way", key
	case r.Result == judge.Fixed && r.Scenario:
		return "passes with " + plural.Of(r.Tried, "seed"), ""
	case r.Result == judge.Fixed:
		return "passes", fmt.Sprintf(", as do %s and %d random runs", plural.Of(r.Tried-1, "similar run"), r.Random)
	case r.Random > 0:
		return "fails", fmt.Sprintf(" in random run %d%s", r.Random, key)
	case r.Tried > 1 && !r.Scenario:
		return "fails", fmt.Sprintf(" in similar run %d%s", r.Tried-1, key)
	default:
		return "fails", key
	}
}

// describeRange says which releases fail, and what ends the range on either side.
func describeRange(releases []stored.Release, first, last int) string {
	text := "only " + releases[first].Version + " fails"
	if first < last {
		text = fmt.Sprintf("%s to %s fail", releases[first].Version, releases[last].Version)
	}
	for _, i := range []int{first - 1, last + 1} {
		if 0 <= i && i < len(releases) {
			result, _ := describeRelease(&releases[i])
			text += "; " + releases[i].Version + " " + result
		}
	}
	return text
}
