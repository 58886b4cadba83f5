package campaign

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An observer runs the inputs that instances of AFL++ keep, to count what they cover.
// afl-fuzz itself has a single map for all kinds of feedback.
type observer struct {
	*search
	runner *process.Runner
	seen   seenFiles     // of files that were run
	news   inputObserved // what the current run has covered
}

const (
	observeEvery = time.Second     // between looks for new inputs
	observeLast  = 5 * time.Second // to go on when the instances have ended; the next campaign runs the rest
)

// observe starts an observer.
func (s *search) observe(ctx context.Context) {
	if s.cover.Counters.Size == nil && len(s.goals.questions) == 0 {
		return // there is nothing to cover
	}
	o := &observer{search: s, runner: process.NewRunner(s.Target, 2*s.Timeout), seen: make(seenFiles)}
	o.runner.Counters = s.cover.Counters
	o.runner.Receive = func(m wire.Message) {
		o.news.first = cmp.Or(m.Covered, o.news.first)
		if m.Gain != nil {
			o.news.readings = m.Gain.Readings
		}
	}
	s.watching = true
	go func() {
		defer fatal.OnPanic()
		err := o.run(ctx)
		if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
			err = nil
		}
		o.runner.Fresh()
		s.events <- observerEnded{err}
	}()
}

func (o *observer) run(ctx context.Context) error {
	tick := time.Tick(observeEvery)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-o.idle:
			last, cancel := context.WithTimeout(ctx, observeLast)
			defer cancel()
			return o.scan(last, true)
		case <-tick:
			if err := o.scan(ctx, false); err != nil {
				return err
			}
		}
	}
}

// scan runs the new inputs in the queues. If final is set, their writers have ended, so
// that all files are complete.
func (o *observer) scan(ctx context.Context, final bool) error {
	files, err := corpus.AllFiles(o.Folder.Dir)
	if err != nil {
		return err
	}
	for _, f := range files {
		if !o.Folder.OwnsInstance(f.Writer) || !o.seen.take(f, final) {
			continue
		}
		if err := o.play(ctx, f); err != nil {
			return err
		}
	}
	return nil
}

// play runs the input in a file. It ignores files that cannot be read, and inputs that
// fail or hang: the search takes care of them.
func (o *observer) play(ctx context.Context, f corpus.File) error {
	input, err := f.Read()
	if err != nil {
		return nil
	}
	outcome, err := o.runner.Do(ctx, wire.Request{Input: input, Touch: len(o.goals.questions) > 0})
	if errors.Is(err, process.ErrIdle) {
		return nil
	}
	if err != nil {
		return err
	}
	o.news.outcome = outcome
	o.events <- o.news
	o.news = inputObserved{}
	return nil
}
