package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/internal/target"
)

// isPackage reports whether path is a directory with tests, and not that of a failure.
func isPackage(source target.Source, path string) bool {
	_, err := os.Stat(filepath.Join(path, "input"))
	return err != nil && source.IsPackage(path)
}

// openPackage builds the cluster harness in dir whose name matches run. Its input is empty,
// which makes a run without faults.
func openPackage(ctx context.Context, source target.Source, dir, run string, v variant, timeout time.Duration) (*schedule, error) {
	t, err := source.OpenPackage(ctx, dir, run)
	if err != nil {
		return nil, err
	}
	s := &schedule{path: t.Package.Dir, target: t}
	if err := s.vary(ctx, v); err != nil {
		return nil, err
	}
	if err := s.build(ctx, v, timeout); err != nil {
		return nil, err
	}
	if !s.desc.Scenarios {
		return nil, fmt.Errorf("%s: %s is no simulated cluster, and has no run without faults (name one of its inputs)", dir, t.Name)
	}
	return s, nil
}

// openReplay opens the argument of replay: an input, or a package.
func openReplay(ctx context.Context, arg, run string, v variant, timeout time.Duration, stderr io.Writer) (*schedule, error) {
	switch source, err := ownSource(stderr); {
	case err != nil:
		return nil, err
	case isPackage(source, arg):
		return openPackage(ctx, source, arg, run, v, timeout)
	case run != "":
		return nil, fmt.Errorf("ijongo replay: -run is for the directory of a package, and %s is none", arg)
	}
	return openSchedule(ctx, "replay", arg, v, timeout, stderr)
}
