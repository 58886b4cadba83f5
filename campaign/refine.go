package campaign

import (
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// shrinkGrace is how long shrinking goes on after [Config.Time]. It is enough for most
// targets that are not clusters, even if they fail in the last run.
const shrinkGrace = 5 * time.Second

// refine shrinks a recorded failure and records the result, with its timeline, its scenario
// and the rate of similar inputs. Work that takes many runs stops with limited, the rest with ctx.
func (t *triage) refine(ctx, limited context.Context, f *Failure) error {
	t.left.Store(int64(f.Size))
	defer t.left.Store(0)
	found := *f
	for _, stage := range []struct {
		ctx context.Context
		do  func(context.Context, *Failure) error
	}{
		{limited, t.shrink},
		{ctx, func(ctx context.Context, f *Failure) error { return t.verify(ctx, f, &found) }},
		{ctx, t.convert},
		{limited, t.shrinkConverted},
		{limited, t.measure},
	} {
		if err := stage.do(stage.ctx, f); errors.Is(err, context.Canceled) {
			f.Unfinished = true
		} else if err != nil {
			return err
		}
	}
	if f.FirstMessage == "" && f.Fault == wire.Violated && Reworded(f.Key, found.Text, f.Text) {
		f.FirstMessage = Message(f.Key, found.Text)
	}
	return t.write(f)
}

func (t *triage) shrink(ctx context.Context, f *Failure) error {
	smaller, err := Minimize(ctx, t.runner, f, t.desc, t.counts(f), func(size int) { t.left.Store(int64(size)) })
	f.setInput(smaller, t.desc)
	return err
}

// verify records the timeline. A scenario may have been shrunk in branches of snapshots:
// if it does not fail from the start, the failure stays as it was found.
func (t *triage) verify(ctx context.Context, f, found *Failure) error {
	fails, err := t.trace(ctx, f)
	if fails || err != nil || !f.Steps || f.Flaky() || !f.Shrinks() {
		return err
	}
	t.Logf("the shrunk scenario of %q does not fail from the start; it stays as it was found", f.Key)
	*f = *found
	_, err = t.trace(ctx, f)
	return err
}

// trace records the timeline of a run that fails with the key of f. There
// is none of a hang, each run of which takes as long as the timeout, and of a
// failure that no longer happens.
func (t *triage) trace(ctx context.Context, f *Failure) (fails bool, err error) {
	if !f.Shrinks() {
		return false, nil
	}
	for range f.tries() {
		o, err := t.harness().Trace(ctx, f.Input)
		if err != nil {
			return false, err
		}
		if o.FailsWith(f.Key) {
			if f.Timeline, f.Records = o.Timeline, o.Records(); o.Played != nil {
				f.Text = o.Text // that of a cluster's shrunk input may be from a run with less time to recover
			}
			return true, nil
		}
	}
	return false, nil
}

// measure counts how many similar inputs fail, so that a fix can be judged later. A scenario
// records that itself.
func (t *triage) measure(ctx context.Context, f *Failure) error {
	if !f.Shrinks() || f.Steps {
		return nil
	}
	rate, err := t.harness().MutantRate(ctx, f.Input, f.Key, f.Fault)
	f.Near = Neighborhood(rate)
	return err
}

func (t *triage) harness() repro.Harness { return t.runner.harness(t.desc) }
