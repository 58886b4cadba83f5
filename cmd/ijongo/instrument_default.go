package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/build"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	"github.com/ijongo/ijongo/rewrite/module"
)

// defaultCopy is where instrument writes without -o, in the root of the module. It is a link into the user's
// cache, so that gofmt does not list the files.
const defaultCopy = results.Home + "/instrumented"

// defaultSlot leases the directory for the default copy of the module at root.
func defaultSlot(ctx context.Context, root string) (*lease.Lease, error) {
	store, err := slot.InCache(ctx)
	if err != nil {
		return nil, fmt.Errorf("ijongo instrument: %w (write -o DIR)", err)
	}
	return store.Take(filepath.Join(root, results.Home), "instrument "+owned.List) // a copy without the list cannot be replaced
}

// linkDefault lets the default copy of the module at root lead to out.
func linkDefault(root, out string) error {
	name := filepath.Join(root, filepath.FromSlash(defaultCopy))
	if err := module.CheckOut(name); err != nil {
		return err
	}
	err := results.Make(filepath.Dir(name))
	if err == nil {
		err = slot.Link(out, name)
	}
	if err != nil {
		return fmt.Errorf("ijongo instrument: %w (write -o DIR)", cmp.Or(errors.Unwrap(err), err))
	}
	return nil
}

// buildCommand returns the shell command that builds, in the copy at out of
// the module at root, the packages that patterns match in the original.
func buildCommand(ctx context.Context, root, out string, patterns, instrumented []string) (string, error) {
	args, ok := fromRoot(root, patterns)
	if !ok {
		args = instrumented
	}
	command := quote.Shell(append([]string{"go", "build", "-C", pathArg(filepath.Join(root, filepath.FromSlash(defaultCopy)))}, args...)...)
	// A workspace around the copy, or in GOWORK, does not have the copy in it.
	have, err := goenv.From(ctx).Go(ctx, out, "env", "GOWORK")
	if err != nil {
		return "", fmt.Errorf("go env GOWORK: %w", err)
	}
	want := filepath.Join(out, "go.work")
	if !fspath.Exists(want) {
		want = "off"
	}
	if work := strings.TrimSpace(string(have)); work != "" && work != want {
		command = quote.Assignments("GOWORK="+want) + " " + command
	}
	return command, nil
}

// fromRoot makes directory patterns relative to root. It reports false if one
// leads out of that module.
func fromRoot(root string, patterns []string) (args []string, ok bool) {
	args = slices.Clone(patterns)
	for i, pattern := range patterns {
		if !build.IsLocalImport(pattern) && !filepath.IsAbs(pattern) {
			continue
		}
		abs, err := filepath.Abs(pattern)
		if err != nil {
			return nil, false
		}
		rel, err := filepath.Rel(root, abs)
		if err != nil || !filepath.IsLocal(rel) {
			return nil, false
		}
		for dir := abs; dir != root; dir = filepath.Dir(dir) {
			if module.IsRoot(dir) {
				return nil, false
			}
		}
		args[i] = strings.TrimSuffix("./"+filepath.ToSlash(rel), "/.")
	}
	return args, true
}
