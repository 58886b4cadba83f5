//go:build go1.27

package control

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The checks that every cluster has.
const (
	ExitCheck    = wire.ExitCheck
	HarnessCheck = "the harness ends in order"

	ForbiddenCheck = wire.ForbiddenCheck
	RecoveredCheck = "no machine recovers from a panic"

	AnnotationCheck = "the annotations hold" // the key of the failure is that of the annotation
)

// failureFormat is that of the stored failure. Package json takes locks, which would change the run.
const failureFormat = "%q %q %q %q %q %q %q %t %t %t %t %t %t %t."

// SetFailure stores the failure that ends the run, with those of its facts that the harness knows.
func (d Dir) SetFailure(x run.Failure) error {
	f := x.Facts
	return os.WriteFile(d.result(), fmt.Appendf(nil, failureFormat, x.Check, x.State, x.Text, f.Lead, f.Machine, f.Awaited, f.Line,
		f.Exited, f.Panicked, f.Ready, f.Unanswered, f.Missing, f.Stalled, f.Chained), 0o600)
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
	f := new(wire.Facts)
	x := &run.Failure{Facts: f}
	_, err = fmt.Sscanf(string(text), failureFormat, &x.Check, &x.State, &x.Text, &f.Lead, &f.Machine, &f.Awaited, &f.Line,
		&f.Exited, &f.Panicked, &f.Ready, &f.Unanswered, &f.Missing, &f.Stalled, &f.Chained)
	if err != nil {
		return nil, fmt.Errorf("%s is truncated", d.result())
	}
	return x, nil
}

// Failed reports whether a check has failed.
func (d Dir) Failed() bool {
	_, err := os.Stat(d.result())
	return err == nil
}
