package build

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// isVersioned reports whether a program is written PATH@VERSION.
func isVersioned(program string) bool { return strings.Contains(program, "@") }

// requiredPrograms are those whose version is the one in the harness's go.mod.
func (p *Package) requiredPrograms() []string {
	return slices.DeleteFunc(slices.Clone(p.Programs), isVersioned)
}

// compileVersion builds PATH@VERSION in a module of its own, with the dependencies that this
// version requires. Unlike go install, that works for a module with replace directives.
func compileVersion(ctx context.Context, program, file string, flags []string) error {
	file, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "ijongo-program-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	path, _, _ := strings.Cut(program, "@")
	for _, args := range [][]string{
		{"mod", "init", "program"},
		{"get", program},
		slices.Concat([]string{"build", "-mod=mod", "-ldflags=-w", "-o", file + ".new"}, flags, []string{path}),
	} {
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off", "PWD="+dir)
		if out, err := cmd.CombinedOutput(); ctx.Err() != nil {
			return ctx.Err()
		} else if err != nil {
			return fmt.Errorf("%s does not build:\n%s", program, strings.TrimSpace(string(out)))
		}
	}
	return os.Rename(file+".new", file)
}
