package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"time"
)

// command runs a program and returns its standard output.
func command(ctx context.Context, dir, name string, args ...string) ([]byte, error) {
	out, _, err := timeCommand(ctx, dir, name, args...)
	return out, err
}

// timeCommand also returns the CPU time of the program and its children.
func timeCommand(ctx context.Context, dir, name string, args ...string) ([]byte, time.Duration, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s %v: %w\n%s%s", filepath.Base(name), args, err, out, &stderr)
	}
	if cmd.ProcessState == nil { // it has not started
		return out, 0, err
	}
	return out, cpuOf(cmd), err
}

// cpuOf is the CPU time of a command that has ended, and of its children.
func cpuOf(cmd *exec.Cmd) time.Duration {
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// buildCommand builds the ijongo command into dir.
func buildCommand(ctx context.Context, dir string) (string, error) {
	path := filepath.Join(dir, "ijongo")
	_, err := command(ctx, ".", "go", "build", "-o", path, "./cmd/ijongo")
	return path, err
}

// broken reports whether the ijongo command has failed. Exit code 1 only says that it has found failures.
func broken(err error) bool {
	exit, ok := errors.AsType[*exec.ExitError](err)
	return err != nil && !(ok && exit.ExitCode() == 1)
}

// decodeLines decodes the lines of one type in the output of -json into data, so the last one counts.
func decodeLines(out []byte, kind string, data any) error {
	for text := range bytes.Lines(out) {
		var line struct {
			Type string
			Data json.RawMessage
		}
		err := json.Unmarshal(text, &line)
		if err == nil && line.Type == kind {
			err = json.Unmarshal(line.Data, data)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
