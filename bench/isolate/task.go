package isolate

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"os"
	"slices"
)

// name is the name under which the program runs in its namespaces.
const name = "bench (isolated)"

// ErrUnavailable means that the namespaces cannot be made.
var ErrUnavailable = errors.New("no namespaces (run on Linux, as root or with user namespaces)")

// Inside reports whether this is the first process of such namespaces.
func Inside() bool { return os.Args[0] == name && os.Getpid() == 1 }

// Self runs the program again, with the same arguments and some more. It reports whether the caller is that
// second process. The first one returns when the second has ended.
func Self(ctx context.Context, more ...string) (inside bool, err error) {
	if Inside() {
		return true, furnish()
	}
	return false, run(ctx, slices.Concat(os.Args[1:], more), nil, os.Stdout)
}

// An answer is what [Serve] writes.
type answer[Result any] struct {
	Result Result
	Error  string
}

// Call runs the program with one argument, the command, which has to call [Serve]. The task is sent
// with package gob, which leaves out its functions.
func Call[Result any](ctx context.Context, command string, task any) (Result, error) {
	var in, out bytes.Buffer
	var a answer[Result]
	if err := gob.NewEncoder(&in).Encode(task); err != nil {
		return a.Result, err
	}
	if err := run(ctx, []string{command}, &in, &out); err != nil {
		return a.Result, err
	}
	if err := json.Unmarshal(out.Bytes(), &a); err != nil || a.Error == "" {
		return a.Result, err
	}
	return a.Result, errors.New(a.Error)
}

// Serve reads the task of [Call], and answers with the result or the error of do.
func Serve[Task, Result any](do func(Task) (Result, error)) error {
	if err := furnish(); err != nil {
		return err
	}
	var task Task
	if err := gob.NewDecoder(os.Stdin).Decode(&task); err != nil {
		return err
	}
	result, err := do(task)
	a := answer[Result]{Result: result}
	if err != nil {
		a.Error = err.Error()
	}
	return json.NewEncoder(os.Stdout).Encode(a)
}
