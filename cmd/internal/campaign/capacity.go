package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"time"

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A process of a target, with all that it starts, is assumed to need an amount between these two.
var (
	leastNeed = limits.Amount{Memory: 64 << 20, Tasks: 16}
	mostNeed  = limits.Amount{Memory: DefaultMemLimit, Tasks: 512}
)

// headroom is how many times the peak of its first run a process is granted. Later runs are longer,
// and snapshots take a part.
const headroom = 2

// capacity returns how many processes of the target, at most n, fit into the limits of the host. If
// those are near, it measures a run of the empty input.
func (t Target) capacity(ctx context.Context, timeout time.Duration, n int) (int, error) {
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
		Memory: max(leastNeed.Memory, headroom*(free.Memory-low.Memory)),
		Tasks:  max(leastNeed.Tasks, headroom*(free.Tasks-low.Tasks)),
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

// fit reduces the workers, and the processes that examine failures, to what the host allows.
func (c *Config) fit(ctx context.Context, d *wire.Description) (err error) {
	free, wanted := limits.Host().Free(), c.Workers+runtime.GOMAXPROCS(0)
	n, cluster := free.Fit(wanted, leastNeed), d.Random > 0
	if cluster { // the empty input of another target says little
		if n, err = c.Target.capacity(ctx, c.Timeout, wanted); err != nil {
			return err
		}
	}
	if cluster && crash.AvoidsNoexec() {
		c.Logf("/dev/shm is mounted noexec: runs keep their files in %s, which is slower (mount it with exec, or set %s=/dev/shm if no server runs a program that it has written)",
			crash.SharedMemory(), crash.EnvShared)
	}
	// One confirms a failure while the workers still run.
	if most := max(1, n-1); c.Workers > most {
		c.Logf("the host's limits leave %v: %s instead of %d", free, plural.Of(most, "worker"), c.Workers)
		c.Workers = most
	}
	if c.Target.lanes = n; c.KeepGoing || len(c.Known) > 0 {
		c.Target.lanes = max(1, n-c.Workers)
	}
	cache := limits.Amount{Memory: cmp.Or(c.Target.SnapshotMemory, wire.DefaultSnapshotMemory), Tasks: wire.MaxSnapshotProcesses}
	// Of n+1 caches, one stands for the runs.
	if cluster && cache.Memory > 0 && !c.NoSnapshots && free.Fit(c.Workers+1, cache) <= c.Workers {
		c.Logf("the host's limits leave %v: snapshots are dropped when a third of that remains", free)
	}
	return nil
}

// sacrifice makes the OOM killer choose a target and its descendants before the campaign, which
// may be the largest single process, and has to report the kill.
func sacrifice(pid int) {
	if limits.Host().Free().Memory != limits.None {
		os.WriteFile(fmt.Sprintf("/proc/%d/oom_score_adj", pid), []byte("1000"), 0) // if Linux refuses, it chooses by size
	}
}
