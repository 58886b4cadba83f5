//go:build go1.26

package control

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
)

// The checks that every cluster has.
const (
	ExitCheck    = wire.ExitCheck
	HarnessCheck = "the harness ends in order"

	ForbiddenCheck = "no machine prints a forbidden line"
	RecoveredCheck = "no machine recovers from a panic"

	AnnotationCheck = "the annotations hold" // the key of the failure is that of the annotation
)

// SetFailure stores the failure that ends the run.
func (d Dir) SetFailure(x run.Failure) error {
	return os.WriteFile(d.result(), []byte(fmt.Sprintf("%q %q %q", x.Check, x.State, x.Text)), 0o600)
}

// Failure returns that of the run, or nil.
func (d Dir) Failure() (*run.Failure, error) {
	text, err := os.ReadFile(d.result())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	x := new(run.Failure)
	if _, err := fmt.Sscanf(string(text), "%q %q %q", &x.Check, &x.State, &x.Text); err != nil {
		return nil, fmt.Errorf("%s is truncated", d.result())
	}
	return x, nil
}

// Failed reports whether a check has failed.
func (d Dir) Failed() bool {
	_, err := os.Stat(d.result())
	return err == nil
}
