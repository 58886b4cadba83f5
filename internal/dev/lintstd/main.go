// Lintstd runs go vet and staticcheck on the simulated standard library, and so on the
// sources in internal/simulator/_std, which the go command otherwise ignores.
//
//	go run ./internal/dev/lintstd STATICCHECK
//
// Run it in the root of the repository. STATICCHECK is the path of that program. It reads files
// without the go command, and so would not see an overlay: lintstd makes a GOROOT of symbolic
// links in which the overlay is applied.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: lintstd STATICCHECK")
		os.Exit(2)
	}
	if err := lint(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "lintstd:", err)
		os.Exit(1)
	}
}

func lint(staticcheck string) (err error) {
	ctx := context.Background()
	overlay, env, err := simulator.Prepare(ctx, ".")
	if err != nil {
		return err
	}
	out, err := goenv.Env(env).Go(ctx, "", "env", "GOROOT")
	if err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	goroot := strings.TrimSpace(string(out))
	files, err := readOverlay(overlay, goroot)
	if err != nil {
		return err
	}
	root, err := os.MkdirTemp("", "ijongo-lintstd-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(root)) }()
	if err := mirror(goroot, root, files); err != nil {
		return err
	}
	run := func(stdout io.Writer, name string, args ...string) error {
		cmd := exec.Command(name, append(args, packagesOf(files)...)...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = root, stdout, os.Stderr
		cmd.Env = goenv.Env(env).With("GOROOT="+root, "GOWORK=off", "GO111MODULE=on", "CGO_ENABLED=0").List()
		return cmd.Run()
	}
	vetErr := run(os.Stdout, filepath.Join(goroot, "bin", "go"), "vet")
	if vetErr != nil {
		vetErr = fmt.Errorf("go vet: %w", vetErr)
	}
	// U1000, unused code, does not know that the runtime is entered by linkname and from assembly.
	var findings bytes.Buffer
	if err := run(&findings, staticcheck, "-checks=inherit,-U1000", "-f=json", "-tests=false", "-fail="); err != nil {
		return errors.Join(vetErr, fmt.Errorf("staticcheck: %w\n%s", err, &findings))
	}
	return errors.Join(vetErr, report(os.Stdout, &findings, root))
}

// readOverlay returns what replaces each file, by its name relative to goroot.
func readOverlay(name, goroot string) (map[string]string, error) {
	var overlay struct{ Replace map[string]string }
	if err := wholefile.ReadJSON(name, &overlay, "run ijongo clean"); err != nil {
		return nil, err
	}
	files := make(map[string]string)
	for from, to := range overlay.Replace {
		rel, err := filepath.Rel(goroot, from)
		if err != nil {
			return nil, err
		}
		files[rel] = to
	}
	return files, nil
}

// packagesOf returns the import paths of the packages that have the files.
func packagesOf(files map[string]string) []string {
	packages := make(map[string]bool)
	for name := range files {
		packages[strings.TrimPrefix(filepath.Dir(name), "src/")] = true
	}
	return slices.Sorted(maps.Keys(packages))
}

// mirror makes root look like goroot with the files replaced. Only the directories that lead to
// those are real.
func mirror(goroot, root string, files map[string]string) error {
	dirs := make(map[string]bool)
	for name, replacement := range files {
		if err := os.MkdirAll(filepath.Join(root, filepath.Dir(name)), 0o777); err != nil {
			return err
		}
		if err := os.Symlink(replacement, filepath.Join(root, name)); err != nil {
			return err
		}
		for name != "." {
			name = filepath.Dir(name)
			dirs[name] = true
		}
	}
	for dir := range dirs {
		entries, err := os.ReadDir(filepath.Join(goroot, dir))
		if err != nil {
			return err
		}
		for _, e := range entries {
			if strings.HasSuffix(e.Name(), "_test.go") {
				continue // Go's own tests need not be checked
			}
			err := os.Symlink(filepath.Join(goroot, dir, e.Name()), filepath.Join(root, dir, e.Name()))
			if err != nil && !errors.Is(err, os.ErrExist) {
				return err
			}
		}
	}
	return nil
}

// report prints those findings of staticcheck that are in internal/simulator/_std, and fails if there are
// any. The others are in Go's own code, or in packages that are checked where they are.
func report(w io.Writer, findings io.Reader, root string) error {
	n := 0
	for dec := json.NewDecoder(findings); dec.More(); {
		var f struct {
			Code, Message string
			Location      struct {
				File         string
				Line, Column int
			}
		}
		if err := dec.Decode(&f); err != nil {
			return fmt.Errorf("staticcheck: %w", err)
		}
		name := filepath.Join("internal", "simulator", "_std", strings.TrimPrefix(f.Location.File, filepath.Join(root, "src")))
		if fspath.Exists(name) || f.Code == "compile" {
			fmt.Fprintf(w, "%s:%d:%d: %s (%s)\n", name, f.Location.Line, f.Location.Column, f.Message, f.Code)
			n++
		}
	}
	if n > 0 {
		return fmt.Errorf("staticcheck: findings: %d", n)
	}
	return nil
}
