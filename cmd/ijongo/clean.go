package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/clean"
	"github.com/ijongo/ijongo/internal/base/fspath"
)

func runClean(ctx context.Context, args []string, stdout, _ io.Writer) error {
	fs := newFlags("clean")
	dryRun := fs.Bool("n", false, "print what would be removed, and remove nothing")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	var roots []string
	for _, arg := range fs.Args() {
		root := strings.TrimSuffix(arg, "/...")
		if !fspath.IsDir(root) {
			return fmt.Errorf("ijongo clean: %s: no such directory (name a campaign directory, or a directory above it)", root)
		}
		roots = append(roots, root)
	}

	verb, found := "removed", false
	if *dryRun {
		verb = "would remove"
	}
	var errs []error
	c := clean.Cleaner{DryRun: *dryRun, Report: func(path string, size int64) {
		_, err := fmt.Fprintf(stdout, "%s %s (%.1f MB)\n", verb, near(path), float64(size)/(1<<20))
		errs, found = append(errs, err), true
	}}
	if len(roots) == 0 {
		roots = []string{"."}
		err := c.Caches(ctx)
		errs = append(errs, err)
	}
	for _, root := range roots {
		err := c.Builds(ctx, root)
		errs = append(errs, err)
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("ijongo clean: %w", err)
	}
	if found {
		return nil
	}
	_, err := fmt.Fprintln(stdout, "nothing to remove")
	return err
}

// useCaches trims what earlier commands have left, and keeps ijongo clean out of the caches until release is called.
// The command works without either, so errors are only logged.
func useCaches(ctx context.Context, bundled bool, stderr io.Writer) (release func()) {
	if err := clean.Trim(ctx); err != nil {
		logTo(stderr, "cannot remove what earlier commands have left: %v", err)
	}
	if bundled { // it needs no caches
		return func() {}
	}
	l, err := clean.Protect(ctx)
	if err != nil {
		logTo(stderr, "cannot lock the caches against ijongo clean: %v", err)
		return func() {}
	}
	return l.Release
}
