package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/owned"
)

// A minimizedRecord is what -json says of the result.
type minimizedRecord struct {
	File, Scenario string `json:",omitempty"`
	Unit           string
	Before, After  int
	Fails, Seeds   int           `json:",omitempty"`
	Passes         []shrink.Pass `json:",omitempty"`
}

func runMinimize(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("minimize", stderr)
	arg.buildFlags()
	out := printer{Writer: stdout}
	out.flag(flags)
	file := flags.String("o", "", "write the result to `FILE` (default the original name with .min added)")
	limit := flags.Duration("time", 0, "stop after `D`, not counting the build, and keep the best result so far (default no limit)")
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *limit < 0 {
		return fmt.Errorf("ijongo minimize: -time %v (write a positive duration, such as 2m)", *limit)
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	if err := in.UseScenario(ctx); err != nil {
		return err
	}
	path := in.Path + ".min"
	if in.Kind == stored.CampaignScenario { // the result has its own settings
		path += judge.ScenarioExt
	}
	path = cmp.Or(*file, path)
	if err := owned.Check(path, owned.Editable); err != nil {
		return fmt.Errorf("ijongo minimize: %w", err)
	}
	smaller, err := shrinkInto(ctx, in, path, *limit, progressOf(stderr))
	if err != nil {
		return err
	}
	before, unit := folder.Size(in.Flat, in.Description)
	after, _ := folder.Size(smaller.Input, in.Description)
	record := minimizedRecord{Unit: unit, Before: before, After: after, Passes: smaller.Passes}
	size := fmt.Sprint(after, " ", unit)
	if s := smaller.Scenario; s != nil {
		size, record.Unit, record.Scenario, record.Fails, record.Seeds = report.ScenarioSize(s), "steps", string(smaller.Data), s.Fails, s.Seeds
	} else if bytes.Equal(smaller.Data, in.Flat.Data) && *file == "" {
		return out.print("minimized", record, size+": no smaller one found\n")
	}
	if err := in.Save(path, smaller.Data); err != nil {
		return err
	}
	if _, _, isCommitted := judge.Owner(filepath.Dir(path)); isCommitted && *file == "" {
		in.Target.Logf("the result is a second file in testdata (rename it to %s, or delete it)", filepath.Base(in.Path))
	}
	record.File = path
	return out.print("minimized", record, fmt.Sprintf("%s, %d before: %s\n", size, before, near(path)))
}

// shrinkInto shrinks an input within a limit, unless that is 0. The file always has the best scenario
// so far, and shrinking ends if it cannot be written.
func shrinkInto(ctx context.Context, in *stored.Input, path string, limit time.Duration, progress func(string)) (shrink.Result, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	if limit > 0 {
		ctx, stop = context.WithTimeout(ctx, limit)
		defer stop()
	}
	var unsaved error
	smaller, err := in.Shrink(ctx, stored.Watcher{
		Better: func(s shrink.Result) {
			if unsaved = cmp.Or(unsaved, in.Save(path, s.Data)); unsaved != nil {
				stop()
			}
		},
		Status: func(s shrink.Status) { progress(s.String()) },
	})
	return smaller, cmp.Or(unsaved, err)
}
