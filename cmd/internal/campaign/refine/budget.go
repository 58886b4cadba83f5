package refine

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
)

// shrinkGrace is how long shrinking goes on after [Config.Time]. It is enough for most
// targets that are not clusters, even if they fail in the last run.
const shrinkGrace = 5 * time.Second

// A portion is a fraction of what a job may spend.
type portion float64

const (
	whole    portion = 1
	forCause portion = 1.0 / 3
)

func (p portion) of(d time.Duration) time.Duration { return time.Duration(float64(p) * float64(d)) }

// A budget divides the time of the refiner among its jobs. A job may work for [Config.Shrink]. If the search has a
// time, the job also leaves an equal share of the rest to each failure that waits.
type budget struct {
	runner *process.Runner
	most   time.Duration // the work of a job; 0 is no limit
	least  time.Duration // the work of a failure, unless most is less
	end    time.Time     // of all jobs; zero if the search has no time

	waiting atomic.Int64  // the failures that wait for the refiner; the search counts them
	owed    time.Duration // the work that the current job gets even after the end
}

// start begins a job. Its context ends with the time of all jobs, but that of a failure not before it has had its
// least work.
func (b *budget) start(ctx context.Context, isFailure bool) (context.Context, context.CancelFunc) {
	b.owed = 0
	if b.end.IsZero() {
		return context.WithCancel(ctx)
	}
	if isFailure {
		b.owed = b.least
	}
	owed := b.owed
	isOver := func(worked time.Duration) bool { return worked >= owed && !time.Now().Before(b.end) }
	return b.runner.Until(ctx, b.least, isOver)
}

// isContested reports whether the current job takes its time from failures that wait.
func (b *budget) isContested() bool { return !b.end.IsZero() && b.waiting.Load() > 0 }

// limit returns a context that is canceled when the job has spent a portion of its budget from now on.
func (b *budget) limit(ctx context.Context, p portion) (context.Context, context.CancelFunc) {
	ctx, stop := b.runner.Limit(ctx, p.of(b.most))
	if b.end.IsZero() {
		return ctx, stop
	}
	begin := time.Now()
	owed := p.of(b.owed)
	isOver := func(worked time.Duration) bool {
		share := b.end.Sub(begin) / time.Duration(b.waiting.Load()+1) // it falls when more failures arrive
		return worked >= owed && time.Since(begin) >= p.of(share)
	}
	ctx, stopSharing := b.runner.Until(ctx, b.least, isOver)
	return ctx, func() {
		stopSharing()
		stop()
	}
}
