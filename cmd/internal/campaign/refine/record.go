package refine

import (
	"context"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
)

// report records a further failure of a key. Its name follows from its cause, so that shards agree on it.
func (r *Refiner) report(ctx context.Context, f *folder.Failure) error {
	if !f.Known {
		text := ""
		if f.Cause != nil {
			text = f.Cause.Text
		}
		f.Name = r.FreeName(f.Key, text)
	}
	if err := r.writeTried(ctx, f); err != nil {
		return err
	}
	r.reported[f.Name] = f
	r.Events <- Found{f.Clone()}
	r.Events <- Minimized{f.Clone()}
	return nil
}

// writeTried records a new scenario, and whether plain go test fails with it. That test needs the recorded file.
func (r *Refiner) writeTried(ctx context.Context, f *folder.Failure) error {
	if err := UnlessCanceled(r.tryVariables(ctx, f)); err != nil {
		return err
	}
	if err := r.Write(f); err != nil || !r.worthPlainBuild(f) {
		return err
	}
	return errors.Join(UnlessCanceled(r.tryPlain(ctx, f)), r.Write(f))
}

// update records a failure again that has been reported.
func (r *Refiner) update(f *folder.Failure) error {
	err := r.Write(f)
	r.Events <- Updated{f.Clone()}
	return err
}

// saveMeanwhile records a failure on which work goes on, if it has been recorded before.
func (r *Refiner) saveMeanwhile(f *folder.Failure) error {
	if f.Dir == "" {
		return nil
	}
	return r.Write(f)
}
