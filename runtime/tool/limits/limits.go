//go:build go1.27

// Package limits reads how much memory and how many tasks the host allows this process and its
// descendants: the limits of its control groups, of version 1 and 2, and RLIMIT_NPROC. It is for
// ijongo itself. What cannot be read counts as no limit.
//
// Every process of a simulated cluster links this package, so it makes no system call while it is
// initialized.
package limits

import (
	"fmt"
	"math"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// None is the amount of a resource that has no limit.
const None = math.MaxInt64

// An Amount is some of each resource.
type Amount struct {
	Memory int64 // in bytes
	Tasks  int64 // processes and threads
}

// Fit returns how many jobs fit into a if each has a need: at most n, and at least 1.
func (a Amount) Fit(n int, need Amount) int {
	return int(max(1, min(int64(n), a.Memory/need.Memory, a.Tasks/need.Tasks)))
}

// Min returns the lesser of each resource.
func (a Amount) Min(b Amount) Amount {
	return Amount{min(a.Memory, b.Memory), min(a.Tasks, b.Tasks)}
}

// String names the resources that have a limit.
func (a Amount) String() string {
	var parts []string
	if a.Memory != None {
		parts = append(parts, fmt.Sprintf("%d MB of memory", a.Memory>>20))
	}
	if a.Tasks != None {
		parts = append(parts, fmt.Sprintf("%d processes or threads", a.Tasks))
	}
	return strings.Join(parts, " and ")
}

// Limits are those of a process.
type Limits struct {
	proc          string    // where procfs is
	memory, tasks []group   // that have a limit
	nproc         int64     // RLIMIT_NPROC, or None
	kills, forks  []counter // of the times that a limit was enforced
	fatal         []group   // at whose limit Linux would kill this process along with its victim
	throttles     []counter // of the times that memory.high was exceeded
	pressure      string    // the file that says for how long processes have waited for memory
}

// Host returns the limits of this process, as they were at the first call.
var Host = sync.OnceValue(func() *Limits { return read("") })

// Free returns what is left now. The page cache counts as free.
func (l *Limits) Free() Amount {
	free := Amount{None, l.freeOfUser()}
	for _, g := range l.memory {
		free.Memory = min(free.Memory, g.free())
	}
	for _, g := range l.tasks {
		free.Tasks = min(free.Tasks, g.free())
	}
	return free
}

// Hits count how often Linux has enforced the limits of the control groups.
type Hits struct {
	kills, forks, throttles int64
	stalled                 time.Duration // waiting for memory; negative if Linux does not say
}

// Hits returns the counts so far.
func (l *Limits) Hits() Hits { return Hits{sum(l.kills), sum(l.forks), sum(l.throttles), l.stalled()} }

// Since returns a [crash.Error] if a process has been killed or a new task refused since then.
// Whatever has failed meanwhile may have done so for that reason.
func (l *Limits) Since(then Hits) error {
	switch now := l.Hits(); {
	case now.kills > then.kills:
		return &crash.Error{Lack: crash.Memory, Detail: "the kernel's OOM killer has ended a process"}
	case now.forks > then.forks:
		return &crash.Error{Lack: crash.Processes, Detail: "the control group has reached its pids.max"}
	}
	return nil
}
