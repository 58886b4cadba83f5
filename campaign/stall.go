package campaign

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A stall notices that a run takes longer than the timeout. It counts ticks and does not
// read the clock, so that no run seems too long after the campaign was suspended.
type stall struct {
	timeout time.Duration
	execs   uint64
	ticks   time.Duration
}

// period returns the time between two ticks.
func (s *stall) period() time.Duration {
	return min(max(s.timeout/20, time.Millisecond), 250*time.Millisecond)
}

// tick reports whether a run has shown no progress for the timeout.
func (s *stall) tick(shared *wire.Shared) bool {
	execs := shared.Execs() + shared.Beats()
	if !shared.Running() || execs != s.execs {
		s.execs, s.ticks = execs, 0
		return false
	}
	s.ticks += s.period()
	return s.ticks >= s.timeout
}

// starved returns how long the threads of a process, and of those that it has started, were
// ready to run but had no core, because the machine was busy. It returns 0 on other systems
// than Linux.
func starved(pid int) time.Duration {
	threads, _ := filepath.Glob("/proc/" + strconv.Itoa(pid) + "/task/*") // the pattern is well-formed
	var sum time.Duration
	for _, thread := range threads { // a file is missing if it has ended
		text, _ := os.ReadFile(thread + "/schedstat")
		if f := strings.Fields(string(text)); len(f) == 3 {
			if ns, err := strconv.ParseInt(f[1], 10, 64); err == nil {
				sum += time.Duration(ns)
			}
		}
		children, _ := os.ReadFile(thread + "/children")
		for _, child := range strings.Fields(string(children)) {
			if pid, err := strconv.Atoi(child); err == nil {
				sum += starved(pid)
			}
		}
	}
	return sum
}
