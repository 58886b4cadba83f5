package worktime

import (
	"os/exec"
	"runtime"
	"testing"
	"time"
)

func TestCharge(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name      string
		cpu       time.Duration
		state     state
		wantOf100 time.Duration
	}{
		{"it has a core", 100 * ms, ready, 100 * ms},
		{"it has several cores", 400 * ms, ready, 100 * ms},
		{"it shares a core", 30 * ms, ready, 30 * ms},
		{"it shares a core, and has just passed the turn", 30 * ms, asleep, 30 * ms},
		{"it gets no core", 0, ready, 0},
		{"it waits for the disk", 0, onDisk, 10 * ms},
		{"it is blocked", 0, asleep, 100 * ms},
		{"it polls", 10 * ms, asleep, 100 * ms},
	} {
		if got := charge(100*ms, c.cpu, func() state { return c.state }); got != c.wantOf100 {
			t.Errorf("%s: %v of 100ms count, want %v", c.name, got, c.wantOf100)
		}
	}
}

// start starts a shell command, which ends with the test.
func start(t *testing.T, command string) (pid int) {
	if runtime.GOOS != "linux" {
		t.Skip("reads /proc")
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Wait() }) // it was killed
	return cmd.Process.Pid
}

// runOut ticks a clock until its limit.
func runOut(c *Clock, pid int) {
	for range time.Tick(c.Period()) {
		if c.Tick(pid) {
			return
		}
	}
}

// A process that shares the cores with others gets all its CPU time before its limit.
func TestWaitingForACoreDoesNotCount(t *testing.T) {
	var last int
	for range 2 * runtime.NumCPU() {
		last = start(t, "while :; do :; done")
	}
	c := &Clock{Limit: 100 * time.Millisecond}
	if runOut(c, last); TreeCPU(last) < c.Limit-tick {
		t.Errorf("the limit of %v is reached after %v of CPU time", c.Limit, TreeCPU(last))
	}
}

func TestSleepingCounts(t *testing.T) {
	pid, c := start(t, "exec sleep 1000"), &Clock{Limit: 100 * time.Millisecond}
	if runOut(c, pid); TreeCPU(pid) >= c.Limit {
		t.Errorf("the process has used %v", TreeCPU(pid))
	}
}
