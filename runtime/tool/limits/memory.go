//go:build go1.27

package limits

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// Version 2 of control groups has two ways to enforce a limit on memory that do not kill a single
// process. Beyond memory.high it slows processes down, and with memory.oom.group it kills them all.

// throttlesOf returns the counters of the groups that have a memory.high.
func throttlesOf(groups []group) (counters []counter) {
	for _, g := range groups {
		if _, ok := (counter{file: g.dir + "/memory.high"}).value(); ok {
			counters = append(counters, counter{g.dir + "/memory.events", "high"})
		}
	}
	return counters
}

// stalled returns for how long some process of this group has waited for memory, or -1. See the
// kernel's accounting/psi.rst.
func (l *Limits) stalled() time.Duration {
	if l.throttles == nil {
		return -1
	}
	text, _ := os.ReadFile(l.pressure) // a kernel may be built without it
	// The first line is "some avg10=0.00 avg60=0.00 avg300=0.00 total=MICROSECONDS".
	if total, ok := numberIn(strings.Replace(string(text), " total=", "\ntotal ", 1), "total"); ok {
		return time.Duration(total) * time.Microsecond
	}
	return -1
}

// Throttled returns a [crash.Error] if memory.high may be why a run has exceeded its timeout since
// then. The page cache reaches that limit without harm, so processes must also have waited for
// a quarter of the timeout.
func (l *Limits) Throttled(then Hits, timeout time.Duration) error {
	now := l.Hits()
	if now.throttles <= then.throttles || now.stalled >= 0 && now.stalled-then.stalled < timeout/4 {
		return nil
	}
	return &crash.Error{Lack: crash.Memory, Detail: "the control group has exceeded its memory.high, and Linux has slowed its processes down"}
}

// fatalGroups returns the groups with a memory.max if a kill would take a whole group, as it does in
// Kubernetes. With swap, nobody is killed at that limit.
func (l *Limits) fatalGroups(dirs []string) []group {
	whole := false
	swap, _ := counter{l.proc + "/meminfo", "SwapTotal:"}.value()
	for _, dir := range dirs {
		if n, _ := (counter{file: dir + "/memory.oom.group"}).value(); n == 1 {
			whole = true
		}
		if n, ok := (counter{file: dir + "/memory.swap.max"}).value(); ok {
			swap = min(swap, n)
		}
	}
	if !whole || swap > 0 {
		return nil
	}
	return hardMemory.limited(dirs)
}

// Guard kills when less than guardReserve is left. It looks again before that can happen to processes
// that grow by fastestGrowth.
const (
	guardReserve  = 32 << 20
	fastestGrowth = 4 << 20 // bytes in a millisecond
)

// Guard calls kill, which ends a child process, shortly before the OOM killer would end this process
// too. It does nothing unless memory.oom.group is set. Release ends the watch, and returns a
// [crash.Error] if kill was called.
func (l *Limits) Guard(kill func()) (release func() error) {
	if l.fatal == nil {
		return func() error { return nil }
	}
	stop, result := make(chan struct{}), make(chan error, 1)
	go func() { result <- l.guard(kill, stop) }()
	return func() error {
		close(stop)
		return <-result
	}
}

func (l *Limits) guard(kill func(), stop <-chan struct{}) error {
	for free := int64(guardReserve); ; {
		select {
		case <-stop:
			return nil
		case <-time.After(time.Duration(min(free/fastestGrowth, 1000)) * time.Millisecond):
		}
		free = None
		for _, g := range l.fatal {
			free = min(free, g.free())
		}
		if free < guardReserve {
			kill()
			return &crash.Error{Lack: crash.Memory, Detail: fmt.Sprintf(
				"a run was ended with %d MB left, as the OOM killer would end ijongo too (memory.oom.group is set)", free>>20)}
		}
	}
}
