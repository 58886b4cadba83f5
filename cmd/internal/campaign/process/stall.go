package process

import (
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A stall notices that a run of a process has worked for the timeout without progress. The time in which
// the process waits for a core does not count, so a busy host makes no hang.
type stall struct {
	pid      int
	progress uint64
	clock    worktime.Clock // its limit is the timeout; 0 is none
}

func newStall(timeout time.Duration, pid int) *stall {
	return &stall{pid: pid, clock: worktime.Clock{Limit: timeout}}
}

// period returns the time between two ticks.
func (s *stall) period() time.Duration { return s.clock.Period() }

// tick reports whether the run in progress has used up the timeout.
func (s *stall) tick(shared *wire.Shared) bool {
	if !shared.Running() {
		s.clock.Reset()
		return false
	}
	return s.since(progressOf(shared), s.clock.Limit)
}

// progressOf returns a number that grows with each run of a process, and with each step of a run.
func progressOf(shared *wire.Shared) uint64 { return shared.Execs() + shared.Beats() }

// since counts a period, unless a count of the process's progress has changed. It reports whether the
// process has worked for a limit since the last change.
func (s *stall) since(progress uint64, limit time.Duration) bool {
	if progress != s.progress || s.clock.Limit == 0 {
		s.progress = progress
		s.clock.Reset()
		return false
	}
	s.clock.Tick(s.pid)
	return s.clock.Worked() >= limit
}
