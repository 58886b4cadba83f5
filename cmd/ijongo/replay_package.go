package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"
)

// isPackage reports whether path is a directory with tests, and not that of a failure.
func isPackage(path string) bool {
	if bundled != nil {
		_, err := bundled.Match(path)
		return err == nil
	}
	tests, _ := filepath.Glob(filepath.Join(globQuote(path), "*_test.go")) // the pattern is right
	_, err := os.Stat(filepath.Join(path, "input"))
	return len(tests) > 0 && err != nil
}

// openPackage builds the cluster harness in dir whose name matches run. Its input is empty,
// which makes a run without faults.
func openPackage(ctx context.Context, dir, run string, v variant, timeout time.Duration, stderr io.Writer) (*schedule, error) {
	pkg, err := findPackage(ctx, dir)
	if err != nil {
		return nil, err
	}
	name, err := pkg.Select(run)
	if err != nil {
		return nil, err
	}
	s := &schedule{path: pkg.Dir}
	if s.target, err = targetBeside(ctx, pkg.Dir, name, stderr); err != nil {
		return nil, err
	}
	s.target.adoptSettings()
	if err := s.vary(ctx, v); err != nil {
		return nil, err
	}
	if err := s.build(ctx, v, timeout); err != nil {
		return nil, err
	}
	if !s.desc.Scenarios {
		return nil, fmt.Errorf("%s: %s is no simulated cluster, and has no run without faults (name one of its inputs)", dir, name)
	}
	return s, nil
}

// openReplay opens the argument of replay: an input, or a package.
func openReplay(ctx context.Context, arg, run string, v variant, timeout time.Duration, stderr io.Writer) (*schedule, error) {
	switch {
	case isPackage(arg):
		return openPackage(ctx, arg, run, v, timeout, stderr)
	case run != "":
		return nil, fmt.Errorf("ijongo replay: -run is for the directory of a package, and %s is none", arg)
	}
	return openSchedule(ctx, "replay", arg, v, timeout, stderr)
}
