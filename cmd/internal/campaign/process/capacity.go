package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// A process of a target, with all that it starts, is assumed to need an amount between these two.
var (
	LeastNeed = limits.Amount{Memory: 64 << 20, Tasks: 16}
	mostNeed  = limits.Amount{Memory: DefaultMemLimit, Tasks: 512}
)

// headroom is how many times the peak of its first run a process is granted. Later runs are longer,
// and snapshots take a part.
const headroom = 2

// Capacity returns how many processes of the target, at most n, fit into the limits of the host. If
// those are near, it measures a run of the empty input.
func (t Target) Capacity(ctx context.Context, timeout time.Duration, n int) (int, error) {
	free := limits.Host().Free()
	if free.Fit(n, mostNeed) == n {
		return n, nil
	}
	r := NewRunner(t, cmp.Or(timeout, DefaultTimeout))
	defer r.Fresh()
	var err error
	low := lowestWhile(func() { _, err = r.Run(ctx, nil, false) })
	if ctx.Err() != nil || errors.As(err, new(*crash.Error)) { // the runs that count report any other error
		return 1, err
	}
	return free.Fit(n, limits.Amount{
		Memory: max(LeastNeed.Memory, headroom*(free.Memory-low.Memory)),
		Tasks:  max(LeastNeed.Tasks, headroom*(free.Tasks-low.Tasks)),
	}), nil
}

// lowestWhile returns the least that the host had free while f ran.
func lowestWhile(f func()) limits.Amount {
	const period = 2 * time.Millisecond
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer fatal.OnPanic()
		f()
	}()
	low := limits.Host().Free()
	for over := false; !over; low = low.Min(limits.Host().Free()) {
		select {
		case <-done:
			over = true
		case <-time.After(period):
		}
	}
	return low
}

// sacrifice makes the OOM killer choose a target and its descendants before the campaign, which
// may be the largest single process, and has to report the kill.
func sacrifice(pid int) {
	if limits.Host().Free().Memory != limits.None {
		os.WriteFile(fmt.Sprintf("/proc/%d/oom_score_adj", pid), []byte("1000"), 0) // if Linux refuses, it chooses by size
	}
}

// Spill reports whether err says that /dev/shm is full, and the next process will have more room.
// The note says so the first time, and is empty afterwards.
func Spill(err error) (again bool, note string) {
	e, ok := errors.AsType[*crash.Error](crash.Explain(err))
	if !ok {
		return false, ""
	}
	before := crash.SharedMemory()
	if again = e.Spill(); crash.SharedMemory() != before {
		note = fmt.Sprintf("%s is too small: runs keep their files in %s, which is slower", before, crash.SharedMemory())
	}
	return again, note
}
