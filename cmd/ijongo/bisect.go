package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report"
)

func runBisect(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	var b stored.Bisection
	arg, flags := newInputArg("bisect", stderr)
	flags.StringVar(&b.Module, "module", "", "try the versions of `MODULE`")
	flags.IntVar(&b.Runs, "around", engines.BisectRule.Least, "try `N` similar runs and N random runs before a version passes; the default rises for a rare failure")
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
		result, detail := report.Release(r)
		_, err := fmt.Fprintf(stdout, "%-10s %s%s\n", r.Version, result, detail)
		return err
	}
	releases, first, last, err := b.Run(ctx)
	if err != nil {
		return err
	}
	if now := &releases[first]; !now.Fails() {
		result, detail := report.Release(now)
		return fmt.Errorf("ijongo bisect: %s %s: %s%s (name a scenario or input that fails with this version)", b.Module, now.Version, result, detail)
	}
	return printFound(stdout, "%s\n", report.Releases(releases, first, last))
}
