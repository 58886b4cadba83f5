package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
)

func runCmin(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cmin")
	out := fs.String("o", "", "write the smaller corpus to a new campaign directory `DIR`, and leave the original unchanged")
	goal := fs.String("goal", "", "leave the corpus unchanged, and save in testdata a few scenarios that hit all bins of the goal `TAG` which the searches have hit")
	run := fs.String("run", "", "use the harness whose name matches `REGEXP`, if the package has several")
	timeout := timeoutFlag(fs)
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() != 1 {
		return fmt.Errorf("ijongo cmin: %d directories (name one campaign directory, such as .ijongo/FuzzXxx, or one package)", fs.NArg())
	}
	if *goal != "" && *out != "" {
		return errors.New("ijongo cmin: -goal writes to the package's testdata (leave out -o)")
	}
	t, err := ownSource(stderr).OpenSearched(ctx, fs.Arg(0), *run)
	if err != nil {
		return err
	}
	folder, bin, err := t.Lock(ctx, folder.Open)
	if err != nil {
		return err
	}
	defer folder.Close() // the process ends soon, and its lock with it
	release, err := folder.Alone()
	if err != nil {
		return err
	}
	defer release() // the same
	runner := process.NewRunner(t.Process(bin), cmp.Or(*timeout, 2*t.Info.Timeout))
	defer runner.Fresh()
	if *goal != "" {
		return saveGoal(ctx, t, runner, *goal, stdout)
	}
	return shrinkCorpus(ctx, t, folder, runner, *out, stdout)
}

// shrinkCorpus makes the corpus of the campaign smaller, or writes a smaller one.
func shrinkCorpus(ctx context.Context, t *target.Target, folder *folder.Folder, runner *process.Runner, out string, stdout io.Writer) error {
	m, err := folder.Minimum(ctx, runner)
	if err != nil {
		return err
	}
	for _, bad := range m.Bad {
		t.Logf("%v; left out", bad)
	}
	switch {
	case out != "":
		err = m.WriteTo(out, t.Info)
	case len(m.Bad) > 0:
		err = errors.New("ijongo cmin: there are damaged entries (restore or delete them, or write the smaller corpus elsewhere with -o)")
	default:
		err = folder.Replace(m)
	}
	if err != nil {
		return err
	}
	failing := ""
	if m.Failed > 0 {
		failing = fmt.Sprintf(", of which %d fail", m.Failed)
	}
	_, err = fmt.Fprintf(stdout, "kept %d of %s%s and %d of %s, with all %s\n", len(m.Inputs), plural.Of(m.Of, "input"), failing, m.Bytes, plural.Of(m.All, "byte"), plural.Of(m.Brings, "feature"))
	return err
}
