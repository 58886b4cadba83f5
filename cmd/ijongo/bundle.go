package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

func runBundle(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := target.Contents{Built: func(t *target.Target, b *build.Binary) { describeBinary(t, b, stderr) }}
	out, err := parseBundle(&c, args)
	if err != nil {
		return err
	}
	b, err := ownSource(stderr).Pack(ctx, out, c)
	if err != nil {
		return err
	}
	var total int64
	for _, file := range b.Files {
		total += file.Size
	}
	logTo(stderr, "bundled %s for %s/%s: %.0f MB", plural.Of(len(b.Packages), "package"), runtime.GOOS, runtime.GOARCH, float64(total)/1e6)
	use := "fuzz -time 1h"
	if c.Tests {
		use = "test -ci"
	}
	_, err = fmt.Fprintln(stdout, quote.Shell(quote.LocalPath(filepath.Join(out, bundle.Command))), use)
	return err
}

// parseBundle sets the contents, and returns the directory of the bundle.
func parseBundle(c *target.Contents, args []string) (out string, err error) {
	fs := newFlags("bundle")
	fs.StringVar(&out, "o", "bundle", "write the bundle to `DIR`, replacing any earlier bundle there")
	fs.Var((*list)(&c.Files), "file", "also include `PATH`, a file or directory of the module that is read at run time; may be repeated (testdata is always included)")
	fs.BoolVar(&c.Tests, "tests", false, "bundle the tests, for ijongo test -seeds, instead of the harnesses")
	fs.BoolVar(&c.Race, "race", false, "build tests, or the servers of clusters, with the race detector")
	fs.StringVar(&c.Baseline, "baseline", "", "with -tests, do not fail for the findings listed in `FILE` (default "+baselineName+" in the module's root, if it exists)")
	fs.StringVar(&c.Spec.Info.Changed, "changed", "", "focus on the code that has changed since `REVISION`, as in ijongo fuzz and ijongo test")
	aimFlag(fs, (*list)(&c.Spec.Info.Aims))
	targetFlags(fs, &c.Spec)
	if err := parseFlags(fs, args); err != nil {
		return "", err
	}
	fs.Visit(func(given *flag.Flag) {
		if c.Tests && slices.Contains([]string{"run", "annotations", "dict", "instrument", "skip", "aim"}, given.Name) {
			err = fmt.Errorf("ijongo bundle: -%s is for harnesses (leave it out; tests are selected when the bundle runs)", given.Name)
		}
		if !c.Tests && given.Name == "baseline" {
			err = errors.New("ijongo bundle: -baseline is for tests (add -tests)")
		}
	})
	c.Patterns, c.Spec.Info.Race = fs.Args(), c.Race
	if bad := takePackage(&c.Spec, ordered.Head(c.Patterns, 1)); bad != nil {
		return "", fmt.Errorf("ijongo bundle: %w", bad)
	}
	return out, err
}
