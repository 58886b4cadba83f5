package refine

import (
	"context"
	"os"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// examiningPortion is the CPU time for examining, as a portion of that of the search. The rest of the search's half is
// for the study of the known scenarios, and for a job that has begun.
const examiningPortion portion = 0.75

// leastByRuns multiplies the least time for examining in a search that is bounded by runs. Such a search may take only
// milliseconds, and cannot pass unless its failing runs are examined.
const leastByRuns = 10

// neededByRuns multiplies that time again for the tests that a verdict needs, so that the verdict of such a search does
// not depend on the speed of the host.
const neededByRuns = 4

// An examiningShare keeps a search with known scenarios from spending most of its CPU time on their runs. The nil share
// has no limit.
type examiningShare struct {
	meter  *meter.Meter
	least  time.Duration // that examining gets, however short the search is
	needed time.Duration // the same for the tests that are not optional, if that is more
	free   atomic.Int64  // the part of besideSearch that was before the search, or for new failures
}

// limit returns the CPU time that examining may have taken by now.
func (e *examiningShare) limit() time.Duration { return max(e.needed, e.usual()) }

// usual is the limit without what only needed tests get.
func (e *examiningShare) usual() time.Duration {
	return max(e.least, examiningPortion.of(e.meter.SpentOn(wire.TaskSearch)))
}

// spent returns the CPU time for receiving and examining the runs that have not become failures.
func (e *examiningShare) spent() time.Duration {
	return e.besideSearch() - time.Duration(e.free.Load())
}

// spare returns a context for optional tests of a run, which may use the first half of the usual share.
func (e *examiningShare) spare(ctx context.Context, r *process.Runner) (context.Context, context.CancelFunc) {
	if e == nil {
		return context.WithCancel(ctx)
	}
	return r.Limit(ctx, max(e.usual()/2-e.spent(), time.Nanosecond))
}

// besideSearch returns the CPU time of this process, and of all others but the workers.
func (e *examiningShare) besideSearch() time.Duration {
	if e == nil {
		return 0
	}
	cpu, _ := worktime.CPU(os.Getpid()) // it is 0 where the host does not say
	for _, task := range []string{wire.TaskConfirm, wire.TaskExamine, wire.TaskShrink} {
		cpu += e.meter.SpentOn(task)
	}
	return cpu
}

// waive takes the time since besideSearch returned before out of the share.
func (e *examiningShare) waive(before time.Duration) {
	if e != nil {
		e.free.Add(int64(e.besideSearch() - before))
	}
}
