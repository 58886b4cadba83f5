package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

func runMerge(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	flags := newFlags("merge")
	out := flags.String("o", "", "merge into the campaign directory `DIR`, which may be new (default the first directory)")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	from := flags.Args()
	if bucket.IsURL(cmp.Or(*out, flags.Arg(0))) {
		return errors.New("ijongo merge: only shards write to a store (write -o DIR URL to merge from one)")
	}
	if *out == "" && len(from) > 1 {
		if _, err := folder.ReadInfo(from[0]); errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("ijongo merge: %s: no campaign directory to merge into (write -o %s to make one)", from[0], quote.Shell(from[0]))
		}
		*out, from = from[0], from[1:]
	}
	if *out == "" || len(from) == 0 {
		return fmt.Errorf("ijongo merge: %s (name several, or one and -o DIR)", plural.Of(flags.NArg(), "campaign directory"))
	}
	for _, dir := range from {
		dir, err := localDir(ctx, dir, stderr, fleet.Everything)
		if err != nil {
			return fmt.Errorf("ijongo merge: %w", err)
		}
		if same(dir, *out) {
			continue
		}
		m, err := folder.Merge(*out, dir)
		for _, bad := range m.Bad {
			fmt.Fprintf(stderr, "ijongo: %v; left out\n", bad)
		}
		if err != nil {
			return fmt.Errorf("ijongo merge: %w", err)
		}
		fmt.Fprintf(stdout, "%s: %s and %s are new in %s\n", near(dir), plural.Of(m.Inputs, "input"), plural.Of(m.Failures, "failure"), near(*out))
	}
	return nil
}

// same reports whether two paths name the same directory.
func same(a, b string) bool {
	x, errX := filepath.Abs(a)
	y, errY := filepath.Abs(b)
	return errX == nil && errY == nil && x == y
}
