package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/target"
)

func runMutator(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	var spec target.Spec
	fs := newFlags("mutator")
	out := fs.String("o", "", "write the shared object to `FILE` (default FuzzXxx.so in the current directory)")
	targetFlags(fs, &spec)
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if err := cmp.Or(takePackage(&spec, fs.Args()), build.FindCompiler(ctx)); err != nil {
		return fmt.Errorf("ijongo mutator: %w", err)
	}
	t, err := ownSource(stderr).Open(ctx, spec)
	if err != nil {
		return err
	}
	if *out, err = filepath.Abs(cmp.Or(*out, t.Name+".so")); err != nil { // afl-fuzz looks for a bare name elsewhere
		return err
	}
	return t.Borrow(ctx, func(b *build.Binary) error { return writeMutator(ctx, t, b, *out, stdout) })
}

// writeMutator builds the shared object with which afl-fuzz changes inputs of the target.
func writeMutator(ctx context.Context, t *target.Target, b *build.Binary, out string, stdout io.Writer) error {
	d, err := t.Describe(ctx, b)
	if err != nil {
		return err
	}
	if d.Record == 0 {
		t.Logf("%s declares no events, so its inputs are changed as bytes, as afl-fuzz does (declare events with ijon.Schedule, or use no mutator)", t.Name)
	}
	t.Logf("building the mutator of %s", t.Name)
	if err := build.Mutator(ctx, &d.Layout, out); err != nil {
		return err
	}
	_, err = fmt.Fprintf(stdout, "AFL_CUSTOM_MUTATOR_LIBRARY=%s\n", out)
	return err
}
