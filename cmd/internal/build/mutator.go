package build

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mutatorPackage is the directory of the shared object in the module.
const mutatorPackage = "tool/mutate/custom/library"

// Mutator builds the shared object with which afl-fuzz makes inputs of a layout. It
// writes the sources to a temporary directory and downloads nothing.
func Mutator(ctx context.Context, l *wire.Layout, out string) error {
	temp, err := lease.Temp("mutator")
	if err != nil {
		return err
	}
	defer temp.Remove()
	if err := writeMutator(temp.Dir, l); err != nil {
		return err
	}
	made := filepath.Join(temp.Dir, "mutator.so")
	env := goenv.From(ctx).With("GOFLAGS=-mod=mod", "GOWORK=off", "GOPROXY=off", "CGO_ENABLED=1")
	if _, err := env.Go(ctx, temp.Dir, "build", "-buildmode=c-shared", "-tags=ijongo_mutator", "-trimpath", "-o", made, "./"+mutatorPackage); err != nil {
		return notBuilt(ctx, "the mutator", err)
	}
	return Install(made, out)
}

// FindCompiler returns an error if the C compiler for cgo is missing.
func FindCompiler(ctx context.Context) error {
	out, err := module.Go(ctx, ".", "env", "CC")
	if err != nil {
		return err
	}
	words := strings.Fields(cmp.Or(strings.TrimSpace(string(out)), "gcc")) // with flags, perhaps
	if _, err := exec.LookPath(words[0]); err != nil {
		return fmt.Errorf("a shared object for afl-fuzz needs a C compiler, and there is no %s (apt-get install gcc libc6-dev, or name another one in CC)", words[0])
	}
	return nil
}

// writeMutator writes the module of the mutator, with the layout.
func writeMutator(dir string, l *wire.Layout) error {
	if err := os.CopyFS(dir, ijon.Files); err != nil {
		return err
	}
	layout, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module github.com/ijongo/ijongo/runtime\n\ngo 1.17\n"), 0o644),
		os.WriteFile(filepath.Join(dir, mutatorPackage, "layout.json"), layout, 0o644),
	)
}
