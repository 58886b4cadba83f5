package main

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
)

// runTask has a command do a task in namespaces of its own, where it calls serveTask.
func runTask[Result any](ctx context.Context, command string, task any) (r Result, err error) {
	text, err := json.Marshal(task)
	if err != nil {
		return r, err
	}
	var out bytes.Buffer
	if err := runIsolated(ctx, []string{command}, bytes.NewReader(text), &out); err != nil {
		return r, err
	}
	err = json.Unmarshal(out.Bytes(), &r)
	return r, err
}

// serveTask is the first process of those namespaces. It reads a task and writes its result.
func serveTask[Task, Result any](ctx context.Context, do func(Task) (Result, error)) error {
	if _, err := isolate(ctx); err != nil {
		return err
	}
	var t Task
	if err := json.NewDecoder(os.Stdin).Decode(&t); err != nil {
		return err
	}
	r, err := do(t)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(r)
}
