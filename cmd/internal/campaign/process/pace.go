package process

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
)

// searchShare is how many seconds the processes of the workers get for each of those that shrink
// and examine failures. These then have a third of all.
const searchShare = 2

// A Pace holds back runs beside a search. The nil pace holds back none.
type Pace struct {
	begin   time.Time
	workers int
	over    <-chan struct{} // closed when the search has ended
	awaited atomic.Bool     // the workers wait for these runs, so they starve nothing

	turn    sync.Mutex  // held while a run waits
	holding atomic.Bool // a run waits
	spent   atomic.Int64
}

// SetPace lets p hold back the runs of the Runners of t.
func (t *Target) SetPace(p *Pace) { t.pace = p }

// SetAwaited says whether the workers wait for these runs. If they do, no run is held back.
func (p *Pace) SetAwaited(awaited bool) { p.awaited.Store(awaited) }

// due returns how long the next run has to wait.
func (p *Pace) due(now time.Time) time.Duration {
	return time.Duration(p.spent.Load())*searchShare/time.Duration(p.workers) - now.Sub(p.begin)
}

// start waits until a run may begin, or ctx ends. The caller calls done after the run.
func (p *Pace) start(ctx context.Context) (done func()) {
	if p == nil || p.awaited.Load() {
		return func() {}
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	if wait := p.due(time.Now()); wait > 0 {
		p.holding.Store(true)
		select {
		case <-time.After(wait):
		case <-p.over:
		case <-ctx.Done():
		}
		p.holding.Store(false)
	}
	begun := time.Now()
	return func() { p.spent.Add(int64(time.Since(begun))) }
}

// Limit returns a context that is canceled when r has worked for d. The time in which it waits for a core or is held
// back by its pace does not count. A d of 0 is no limit.
func (r *Runner) Limit(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if d <= 0 {
		return context.WithCancel(ctx)
	}
	isTooShort := d < (&worktime.Clock{Limit: d}).Period() // the first runs would race with the timer
	return r.Until(ctx, d, func(worked time.Duration) bool { return isTooShort || worked >= d })
}

// Until returns a context that is canceled when isOver reports true for the time that r has worked.
// It asks at once, and then often enough to measure a time of about scale.
func (r *Runner) Until(ctx context.Context, scale time.Duration, isOver func(worked time.Duration) bool) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	if isOver(0) {
		cancel()
		return ctx, cancel
	}
	clock := &worktime.Clock{Limit: scale, Own: true, Held: r.target.pace.holds}
	go func() {
		defer cancel()
		for tick := time.Tick(clock.Period()); !isOver(clock.Worked()); {
			select {
			case <-tick:
			case <-ctx.Done():
				return
			}
			clock.Tick(r.processes()...)
		}
	}()
	return ctx, cancel
}

// holds reports whether a run is held back now.
func (p *Pace) holds() bool { return p != nil && p.holding.Load() }

// NewPace returns the pace for runs beside some workers, which start now. over is closed when they have ended.
func NewPace(workers int, over <-chan struct{}) *Pace {
	return &Pace{begin: time.Now(), workers: workers, over: over}
}
