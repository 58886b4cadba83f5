package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/command/closure"
	"github.com/ijongo/ijongo/internal/command/scaffold"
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

// addWorkflow writes the workflow of a harness that exists. Without a directory, that is the one
// that init would have chosen.
func addWorkflow(ctx context.Context, dir string, stderr io.Writer) error {
	source := checkoutSource(stderr)
	if dir == "" {
		if dir = "."; source.IsPackage(scaffold.DefaultDir) {
			dir = scaffold.DefaultDir
		}
	}
	pkg, err := source.Find(ctx, quote.LocalPath(dir))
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
		if err := w.Write(ctx, cmp.Or(installable(), "latest")); err != nil {
			return fmt.Errorf("ijongo init: -workflow: %w", err)
		}
		written = append(written, w.Path)
		logTo(stderr, "wrote %s", quote.Line(near(w.Path)))
		if installable() == "" {
			logTo(stderr, "the workflow installs the latest ijongo, because this command was built from a checkout (to pin a version, replace @latest there)")
		} else if buildInfo().Main.Sum == "" {
			logTo(stderr, "the workflow installs the commit of ijongo that this command was built from (if that is not published, change the version there)")
		}
		if goals, _ := closure.In(dir); len(goals) > 0 {
			logTo(stderr, "to fail when a saved goal loses its bins, add -keep-bins 60 to the workflow's ijongo test")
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
