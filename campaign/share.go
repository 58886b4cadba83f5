package campaign

import (
	"context"
	"os"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// examiningPortion is the CPU time for examining, as a portion of that of the search. The rest of the search's half is for
// the work that no job is charged for.
const examiningPortion portion = 0.75

// leastByRuns multiplies the least time for examining in a search that is bounded by runs. Such a search may take only
// milliseconds, and cannot pass unless its failing runs are examined.
const leastByRuns = 10

// An examiningShare keeps a search with known scenarios from spending most of its CPU time on their runs. The nil share
// has no limit.
type examiningShare struct {
	meter *meter
	least time.Duration // that examining gets, however short the search is
	spent atomic.Int64  // on the runs that have not become failures
	began atomic.Int64  // what besideSearch returned when the current run was begun, or 0
}

// limit returns the CPU time that examining may have taken by now.
func (e *examiningShare) limit() time.Duration {
	return max(e.least, examiningPortion.of(e.meter.spentOn(wire.TaskSearch)))
}

// isSpent reports whether the next run has to wait until the workers have searched for longer.
func (e *examiningShare) isSpent() bool {
	if e == nil {
		return false
	}
	spent := time.Duration(e.spent.Load())
	if began := time.Duration(e.began.Load()); began > 0 {
		spent += e.besideSearch() - began
	}
	return spent >= e.limit()
}

// spare returns a context for optional tests of a run, which may use the first half of the share.
func (e *examiningShare) spare(ctx context.Context, r *Runner) (context.Context, context.CancelFunc) {
	if e == nil {
		return context.WithCancel(ctx)
	}
	return r.target.pace.limit(ctx, max(e.limit()/2-time.Duration(e.spent.Load()), time.Nanosecond), r)
}

// besideSearch returns the CPU time of this process, and of all others but the workers.
func (e *examiningShare) besideSearch() time.Duration {
	cpu, _ := worktime.CPU(os.Getpid()) // it is 0 where the host does not say
	for _, task := range []string{wire.TaskConfirm, wire.TaskExamine, wire.TaskShrink} {
		cpu += e.meter.spentOn(task)
	}
	return cpu
}

// begin starts to count the time of a run.
func (e *examiningShare) begin() {
	if e != nil {
		e.began.Store(int64(max(e.besideSearch(), time.Nanosecond)))
	}
}

// end stops counting. The work on a new failure is free, since [Config.Shrink] bounds it.
func (e *examiningShare) end(isNewFailure bool) {
	if e == nil {
		return
	}
	if began := e.began.Swap(0); !isNewFailure {
		e.spent.Add(int64(e.besideSearch()) - began)
	}
}
