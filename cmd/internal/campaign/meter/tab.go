package meter

import (
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Tab is how much of the CPU time of one process a meter has counted. Any goroutine may use it.
type Tab struct {
	meter   *Meter
	pid     int
	task    string // that gets what comes next
	counted time.Duration
	read    time.Time // when the process was last looked at
	closed  bool      // it has been reaped, so its ID may be another's
}

// Open returns the tab of a process that has started, whose time counts for a task.
func (m *Meter) Open(pid int, task string) *Tab { return &Tab{meter: m, pid: pid, task: task} }

// count takes all that the process and its children are known to have used. The caller has the lock.
func (t *Tab) count(total time.Duration) {
	if total > t.counted {
		t.meter.tasks[t.task] += total - t.counted
		t.counted = total
	}
}

// measure counts what the process has used until now. The caller has the lock.
func (t *Tab) measure() {
	if !t.closed {
		t.count(worktime.TreeCPU(t.pid))
		t.read = time.Now()
	}
}

// Update counts what the process has used until now. Call it before a kill, because a killed process cannot reap its
// children, and their time would be lost.
func (t *Tab) Update() { t.meter.locked(t.measure) }

// Receive takes a message of the process.
func (t *Tab) Receive(message *wire.Message) {
	t.meter.locked(func() {
		if message.Spent != nil {
			t.count(message.Spent.CPU)
		}
		if message.Statement != nil {
			t.meter.add(*message.Statement)
		}
	})
}

// Assign is called before each run of a process that serves. It reads the time when the task changes, and
// about once a second.
func (t *Tab) Assign(task string) {
	t.meter.locked(func() {
		if t.read.IsZero() { // its start counts for its first run
			t.read = time.Now()
		} else if t.task != task || time.Since(t.read) > time.Second {
			t.measure()
		}
		t.task = task
	})
}

// Close counts the whole CPU time of a process that has been reaped.
func (t *Tab) Close(cpu time.Duration) {
	t.meter.locked(func() {
		t.count(cpu)
		t.closed = true
	})
}
