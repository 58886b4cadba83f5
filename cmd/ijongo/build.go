package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// buildFlags are the flags of ijongo build.
type buildFlags struct {
	spec       target.Spec
	out, seeds string
	seed       uint64
}

func runBuild(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	var f buildFlags
	if err := f.parse(args); err != nil {
		return err
	}
	t, err := ownSource(stderr).Open(ctx, f.spec)
	if err != nil {
		return err
	}
	f.out = cmp.Or(f.out, t.Name+".afl")
	if fspath.IsDir(f.out) {
		return fmt.Errorf("ijongo build: -o %s is a directory (name a file)", f.out)
	}
	t.Standalone = true
	err = t.Borrow(ctx, func(b *build.Binary) error {
		describeBinary(t, b, stderr)
		if err := f.writeSeeds(ctx, t, b); err != nil { // first, so that they are there when the binary is
			return err
		}
		return build.Install(b.Path, f.out)
	})
	if err != nil {
		return err
	}
	return f.usage(stdout)
}

func (f *buildFlags) parse(args []string) error {
	fs := newFlags("build")
	fs.StringVar(&f.out, "o", "", "write the binary to `FILE` (default FuzzXxx.afl in the current directory)")
	fs.StringVar(&f.seeds, "corpus", "", "write initial inputs to `DIR`: the inputs of f.Add and testdata/fuzz, and random inputs if the harness declares events")
	fs.Uint64Var(&f.seed, "seed", 1, "generate the random inputs from seed `N`")
	targetFlags(fs, &f.spec)
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if err := takePackage(&f.spec, fs.Args()); err != nil {
		return fmt.Errorf("ijongo build: %w", err)
	}
	return nil
}

// writeSeeds writes the inputs to begin with, if they are wanted.
func (f *buildFlags) writeSeeds(ctx context.Context, t *target.Target, b *build.Binary) error {
	if f.seeds == "" {
		return nil
	}
	d, err := t.Describe(ctx, b)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(f.seeds, 0o755); err != nil {
		return err
	}
	for _, input := range campaign.Seeds(d, f.seed) {
		if _, _, err := corpus.Add(f.seeds, input); err != nil {
			return err
		}
	}
	return nil
}

// usage prints the command that runs the binary.
func (f *buildFlags) usage(w io.Writer) error {
	path := near(f.out)
	if !strings.ContainsRune(path, filepath.Separator) {
		path = "." + string(filepath.Separator) + path
	}
	command := []string{"afl-fuzz", "-i", cmp.Or(f.seeds, "SEEDS"), "-o", "FINDINGS", "-m", "none", "-t", "10000", "--", path}
	_, err := fmt.Fprintln(w, quote.Shell(command...))
	return err
}
