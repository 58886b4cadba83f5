package simulator

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// seen is a program that prints a line for each source of chance, such as the scheduler, the clock or a map.
//
//go:embed _seen/*.go
var seen embed.FS

// buildSeen builds that program in dir, and returns the name of its binary.
func buildSeen(ctx context.Context, dir, overlay string) (string, error) {
	gomod := "module seen\n\ngo " + oldest[2:] + "\n"
	if err := errors.Join(os.CopyFS(dir, seen), os.WriteFile(filepath.Join(dir, "go.mod"), []byte(gomod), 0o666)); err != nil {
		return "", err
	}
	// The user's flags are meant for another module. With -trimpath, a search finds the standard library compiled.
	env := goenv.From(ctx).With("GOFLAGS=-trimpath", "GOWORK=off", "CGO_ENABLED=0")
	binary := filepath.Join(dir, "seen")
	_, err := env.Go(ctx, dir, "build", "-buildvcs=false", "-overlay", overlay, "-o", binary, "./_seen")
	return binary, err
}

// checkSelf returns an error unless the overlay compiles, and the seed then decides all that a program can see. It
// remembers a success beside the overlay, because the check takes a few seconds.
func (tc *toolchain) checkSelf(ctx context.Context, overlay string) error {
	passed := filepath.Join(filepath.Dir(overlay), "checked")
	if fspath.Exists(passed) {
		return nil
	}
	dir, err := os.MkdirTemp("", "ijongo-check-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	// Outside the user's module, the go command in PATH could choose another toolchain.
	ctx = goenv.From(ctx).With("GOROOT="+tc.GOROOT, "GOTOOLCHAIN=local").Context(ctx)
	binary, err := buildSeen(ctx, dir, overlay)
	if err == nil {
		err = checkSeeds(ctx, binary)
	}
	if err != nil {
		return fmt.Errorf("the simulator fails its own check with %s (%s)\n%w", tc.GOVERSION, tc.remedy(), err)
	}
	_ = os.WriteFile(passed, nil, 0o666) // without it the next command checks again
	return nil
}

// checkSeeds runs a binary several times with each of a few seeds, and names the lines that differ between equal seeds.
func checkSeeds(ctx context.Context, binary string) error {
	const seeds, runs = 3, 12
	var first [seeds][]string
	for i := range runs {
		cmd := exec.CommandContext(ctx, binary)
		cmd.Env = []string{fmt.Sprint("IJONGO_SEED=", i%seeds), "TMPDIR=" + filepath.Dir(binary)}
		out, err := goenv.Output(ctx, cmd)
		if err != nil {
			return err
		}
		lines := strings.Split(string(out), "\n")
		if i < seeds {
			first[i] = lines
		}
		var differing error
		for _, line := range lines {
			if !slices.Contains(first[i%seeds], line) {
				source, _, _ := strings.Cut(line, ":")
				differing = errors.Join(differing, fmt.Errorf("%s: differs between two runs with one seed", source))
			}
		}
		if differing != nil {
			return differing
		}
	}
	return nil
}
