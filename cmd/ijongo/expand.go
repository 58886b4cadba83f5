package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

func runExpand(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := rewrite.Config{Dir: ".", Target: ijon.Files}
	fs := newFlags("expand")
	annotationsFlag(fs, &c)
	hookFlag(fs, &c)
	fs.BoolVar(&c.Generated, "generated", false, "also add coverage counters to generated files")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() != 1 {
		return errors.New("ijongo expand: no file, or several (name one, such as ./raft.go, or go.etcd.io/raft/v3/raft.go of a dependency)")
	}
	if fspath.Exists(fs.Arg(0)) && c.Sidecars == nil { // not a file of a dependency
		var err error
		if c.Sidecars, err = buildid.Sidecars(filepath.Dir(fs.Arg(0))); err != nil {
			return err
		}
	}
	src, err := rewrite.Expand(ctx, c, fs.Arg(0))
	if err != nil {
		return err
	}
	if _, err := verbatim(stdout).Write(src); err != nil {
		return fmt.Errorf("ijongo expand: %w", err)
	}
	return nil
}
