package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
)

func runOverlay(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("overlay")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() > 0 {
		return fmt.Errorf("ijongo overlay: unexpected argument %q", fs.Arg(0))
	}
	file, env, err := simulator.Prepare(ctx, ".")
	if err != nil {
		return fmt.Errorf("ijongo overlay: %w", err)
	}
	if now := goenv.Env(env).Get("GOROOT"); now != os.Getenv("GOROOT") {
		fmt.Fprintf(stderr, "ijongo overlay: the go command accepts it with\nexport GOROOT=%s GOTOOLCHAIN=local PATH=%s/bin:$PATH\n", quote.Shell(now), quote.Shell(now))
	}
	_, err = fmt.Fprintln(verbatim(stdout), file)
	return err
}
