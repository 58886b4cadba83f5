package campaign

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

// A pace holds back runs beside a search. The nil pace holds back none.
type pace struct {
	begin   time.Time
	workers int
	over    <-chan struct{} // closed when the search has ended
	awaited atomic.Bool     // the workers wait for these runs, so they starve nothing

	turn          sync.Mutex // held while a run waits
	spent, paused atomic.Int64
}

// due returns how long the next run has to wait.
func (p *pace) due(now time.Time) time.Duration {
	return time.Duration(p.spent.Load())*searchShare/time.Duration(p.workers) - now.Sub(p.begin)
}

// start waits until a run may begin, or ctx ends. The caller calls done after the run.
func (p *pace) start(ctx context.Context) (done func()) {
	if p == nil || p.awaited.Load() {
		return func() {}
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	now := time.Now()
	if wait := p.due(now); wait > 0 {
		p.paused.Add(int64(wait)) // at once, so that no limit expires meanwhile
		select {
		case <-time.After(wait):
		case <-p.over:
		case <-ctx.Done():
		}
		p.paused.Add(int64(time.Since(now) - wait))
	}
	begun := time.Now()
	return func() { p.spent.Add(int64(time.Since(begun))) }
}

// limit returns a context that is canceled when some Runners have worked for d. The time in which they wait
// for a core or are held back does not count. A d of 0 is no limit.
func (p *pace) limit(ctx context.Context, d time.Duration, runners ...*Runner) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	if d <= 0 {
		return ctx, cancel
	}
	clock, heldBefore := &worktime.Clock{Limit: d, Own: true}, p.held()
	if d < clock.Period() { // or the first runs would race with the timer
		cancel()
	}
	go func() {
		defer cancel()
		for tick := time.Tick(clock.Period()); clock.Worked()-(p.held()-heldBefore) < d; {
			select {
			case <-tick:
			case <-ctx.Done():
				return
			}
			var pids []int
			for _, r := range runners {
				pids = r.processes(pids)
			}
			clock.Tick(pids...)
		}
	}()
	return ctx, cancel
}

// held returns for how long runs have been held back.
func (p *pace) held() time.Duration {
	if p == nil {
		return 0
	}
	return time.Duration(p.paused.Load())
}
