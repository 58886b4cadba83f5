package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite/module"
)

// updateRuntime makes the existing harness in dir require the version of the runtime that this command was built with.
func updateRuntime(ctx context.Context, dir string, stderr io.Writer) error {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	root, inModule := module.Root(abs)
	if !inModule || !patterns.HasHarness(abs) {
		return fmt.Errorf("ijongo init: -runtime: no harness in %s (name its directory with -o)", quote.Line(dir))
	}
	r := ownRuntime(buildInfo())
	if err := scaffold.UpdateRuntime(ctx, root, r); err != nil {
		return fmt.Errorf("ijongo init: -runtime: %w", err)
	}
	logTo(stderr, "%s now requires runtime %s (commit the changes, and let CI install this ijongo too)",
		quote.Line(near(filepath.Join(root, "go.mod"))), r.Version)
	return prepareForCI(ctx, abs, nil, stderr)
}

// existingHarness returns the directory of an existing harness, given the value of -o. If the flag is not set, it
// returns the directory that init would have chosen.
func existingHarness(dir string) string {
	switch {
	case dir != "":
		return dir
	case checkoutSource(io.Discard).IsPackage(scaffold.DefaultDir):
		return scaffold.DefaultDir
	}
	return "."
}
