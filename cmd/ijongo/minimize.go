package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/repro/stored"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func runMinimize(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("minimize", stderr)
	out := flags.String("o", "", "write the shrunk schedule to `FILE` (default FILE.min beside it)")
	if err := arg.parse(argv); err != nil {
		return err
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	smaller, err := in.Shrink(ctx)
	if err != nil {
		return err
	}
	before, unit := campaign.Size(in.Data, in.Description)
	after, _ := campaign.Size(smaller.Input, in.Description)
	size, path := fmt.Sprint(after, " ", unit), in.Path+".min"
	if in.IsScenario() {
		size = summary(smaller.Scenario)
	} else if bytes.Equal(smaller.Input, in.Data) {
		_, err := fmt.Fprintf(stdout, "%s: no smaller one found\n", size)
		return err
	}
	if in.Kind == stored.CampaignScenario { // the result has its own settings
		path += campaign.ScenarioExt
	}
	path = cmp.Or(*out, path)
	if err := in.Save(path, smaller.Input); err != nil {
		return err
	}
	_, err = fmt.Fprintf(stdout, "%s, %d before: %s\n", size, before, near(path))
	return err
}

// summary says how long a scenario is, and how reliably it fails.
func summary(s *scenario.Scenario) string {
	text := plural.Of(len(s.Steps), "step")
	if s.Seeds > 0 {
		text += fmt.Sprintf(" (fails with %d of %d other seeds)", s.Fails, s.Seeds)
	}
	return text
}
