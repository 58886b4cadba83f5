package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// planWorkflow returns the workflow of the harness in dir, if it can be written.
func planWorkflow(dir string) (*scaffold.Workflow, error) {
	w, err := scaffold.NewWorkflow(dir)
	if err == nil {
		err = w.Vacant()
	}
	if err != nil {
		return nil, fmt.Errorf("ijongo init: -workflow: %w", err)
	}
	return w, nil
}

// addWorkflow writes the workflow of a harness that exists.
func addWorkflow(ctx context.Context, dir string, stderr io.Writer) error {
	pkg, err := checkoutSource(stderr).Find(ctx, quote.LocalPath(dir))
	if err != nil {
		return fmt.Errorf("ijongo init: -workflow: no harness in %s (name its directory with -o, or a PROGRAM to write one)\n%w", quote.Line(dir), err)
	}
	if dir, err = filepath.Abs(pkg.Dir); err != nil {
		return err
	}
	w, err := planWorkflow(dir)
	if err != nil {
		return err
	}
	return prepareForCI(ctx, dir, w, stderr)
}

// prepareForCI writes the workflow of the harness in dir unless w is nil, and warns of what a clone
// of the repository would lack.
func prepareForCI(ctx context.Context, dir string, w *scaffold.Workflow, stderr io.Writer) error {
	var written []string
	if w != nil {
		install := installationOf(buildInfo())
		if err := w.Write(install.script); err != nil {
			return fmt.Errorf("ijongo init: -workflow: %w", err)
		}
		written = append(written, w.Path)
		logTo(stderr, "wrote %s", quote.Line(near(w.Path)))
		if install.what != "" {
			logTo(stderr, "the workflow installs %s (if that is not published, change the version there)", install.what)
		}
	}
	warnings, err := scaffold.MissingInClone(ctx, dir, written...)
	for _, text := range warnings {
		logTo(stderr, "%s", shortPaths(text))
	}
	if err != nil { // the harness works here, also without git
		logTo(stderr, "cannot tell whether a clone has all that the harness needs: %v", err)
	}
	return nil
}
