package campaign

import (
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// shrinkGrace is how long shrinking goes on after [Config.Time]. It is enough for most
// targets that are not clusters, even if they fail in the last run.
const shrinkGrace = 5 * time.Second

// refine shrinks a recorded failure and records the result, with its timeline, its scenario
// and its neighborhood. Work that takes many runs stops with limited, the rest with ctx.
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
		{ctx, t.script},
		{limited, t.shrinkScript},
		{limited, t.survey},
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

// verify takes down the timeline. A scenario may have been shrunk in branches of snapshots:
// if it does not fail from the start, the failure stays as it was found.
func (t *triage) verify(ctx context.Context, f, found *Failure) error {
	fails, err := t.follow(ctx, f)
	if fails || err != nil || !f.Steps || f.Flaky() || !f.Shrinks() {
		return err
	}
	t.Logf("the shrunk scenario of %q does not fail from the start; it stays as it was found", f.Key)
	*f = *found
	_, err = t.follow(ctx, f)
	return err
}

// follow takes down the timeline of a run that fails with the key of f. There
// is none of a hang, each run of which takes as long as the timeout, and of a
// failure that no longer happens.
func (t *triage) follow(ctx context.Context, f *Failure) (fails bool, err error) {
	if !f.Shrinks() {
		return false, nil
	}
	for range triesFor(f.Hits, f.Runs) {
		o, err := Replay(ctx, t.runner, f.Input, t.desc)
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

// survey counts how many similar inputs fail, so that a fix can be judged later. A scenario
// records that itself.
func (t *triage) survey(ctx context.Context, f *Failure) (err error) {
	if f.Shrinks() && !f.Steps {
		f.Near, err = neighborhood(ctx, t.runner, f, t.desc)
	}
	return err
}
