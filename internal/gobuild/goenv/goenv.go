package goenv

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// An Env is a list of NAME=VALUE on top of the environment of this process. Of two equal names
// the later counts. Its methods return new values, and leave their receiver as it is.
type Env []string

type contextKey struct{}

// From returns the Env of a context. Without one it is empty.
func From(ctx context.Context) Env {
	e, _ := ctx.Value(contextKey{}).(Env)
	return e
}

// Context returns a context whose Env is e.
func (e Env) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, contextKey{}, e)
}

// With returns e with more variables, each NAME=VALUE.
func (e Env) With(variables ...string) Env { return slices.Concat(e, variables) }

// Get returns the value of a variable, which is empty if it is not set.
func (e Env) Get(name string) string {
	if value, ok := e.own(name); ok {
		return value
	}
	return os.Getenv(name)
}

// own looks a variable up in e alone.
func (e Env) own(name string) (value string, ok bool) {
	for _, v := range slices.Backward(e) {
		if value, ok := strings.CutPrefix(v, name+"="); ok {
			return value, true
		}
	}
	return "", false
}

// CacheDir is [os.UserCacheDir] in this environment.
func (e Env) CacheDir() (string, error) {
	if dir, _ := e.own("XDG_CACHE_HOME"); dir != "" {
		return dir, nil
	}
	return os.UserCacheDir()
}

// List returns the whole environment, as [exec.Cmd] takes it.
func (e Env) List() []string { return append(os.Environ(), e...) }

// WithToolchain returns e with a release of Go, unless that is "" or e has chosen one by its GOROOT.
func (e Env) WithToolchain(release string) Env {
	if _, isChosen := e.own("GOROOT"); isChosen || release == "" {
		return e
	}
	return e.With("GOTOOLCHAIN=" + release)
}

// WithoutToolchain returns e for code that can only run the go command in this process's PATH, as
// go/packages does. That command must not get another's GOROOT; it switches toolchains by itself.
func (e Env) WithoutToolchain() Env {
	if _, ok := e.own("GOROOT"); !ok {
		return e
	}
	return slices.DeleteFunc(slices.Clone(e), func(v string) bool {
		name, _, _ := strings.Cut(v, "=")
		return name == "GOROOT" || name == "GOTOOLCHAIN" || name == "PATH"
	})
}

// Command returns a go command that runs in dir; "" is the current directory. If e itself sets
// GOROOT, it is the go command of that directory: package exec searches only this process's PATH.
func (e Env) Command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	name := "go"
	if root, _ := e.own("GOROOT"); root != "" {
		name = filepath.Join(root, "bin", name)
	}
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), e.withoutJSON()...) // with PWD, so that paths through a symbolic link stay as they are
	return cmd
}

// Go runs the go command in dir, and returns its output as [Output] does.
func (e Env) Go(ctx context.Context, dir string, args ...string) ([]byte, error) {
	return Output(ctx, e.Command(ctx, dir, args...))
}

// Output runs a command of the context, and returns its standard output. The error is the
// context's, or else what the command has printed to standard error, with its advice as [Relocate] gives it.
func Output(ctx context.Context, cmd *exec.Cmd) ([]byte, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	switch text := strings.TrimSpace(stderr.String()); {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil && text != "":
		return nil, errors.New(Relocate(text, cmd.Dir))
	}
	return out, err
}

// Decode returns the values that go list -json has printed. It takes the results of the command.
func Decode[T any](out []byte, err error) ([]T, error) {
	if err != nil {
		return nil, err
	}
	var list []T
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var v T
		if err := d.Decode(&v); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		list = append(list, v)
	}
	return list, nil
}

// DecodeOne is like Decode for a command that prints one value.
func DecodeOne[T any](out []byte, err error) (v T, _ error) {
	if err == nil {
		err = json.Unmarshal(out, &v)
	}
	return v, err
}

// ProgramTag is the build tag with which the programs of an instrumented copy know nothing of the
// harness. An edit of the harness then leaves them as they are.
const ProgramTag = "ijongo_program"
