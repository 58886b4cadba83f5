package campaign

import (
	"context"
	"os"
	"sync"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A meter adds up the CPU time of a campaign's processes by their tasks, and the statements of its
// workers. Any goroutine may use it. The nil meter counts nothing.
type meter struct {
	mu     sync.Mutex
	tasks  map[string]time.Duration
	stated wire.Account
	dear   map[string]*wire.Outcome // of its dearest runs, by name
	own    time.Duration            // what this process had used when the campaign began
}

// A tab is how much of the CPU time of one process a meter has counted. It belongs to the meter.
type tab struct {
	task    string // that gets what comes next
	counted time.Duration
	read    time.Time // when the process was last looked at
	closed  bool      // it has been reaped, so its ID may be another's
}

func newMeter() *meter {
	own, _ := worktime.CPU(os.Getpid())
	return &meter{tasks: map[string]time.Duration{}, dear: map[string]*wire.Outcome{}, own: own}
}

type taskKey struct{}

// forTask returns a context whose runs count for a task.
func forTask(ctx context.Context, task string) context.Context {
	return context.WithValue(ctx, taskKey{}, task)
}

func taskOf(ctx context.Context) string {
	if task, ok := ctx.Value(taskKey{}).(string); ok {
		return task
	}
	return wire.Remainder
}

// locked calls f with the lock, unless m is nil.
func (m *meter) locked(f func()) {
	if m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		f()
	}
}

// count takes all that a process and its children are known to have used. The caller has the lock.
func (m *meter) count(t *tab, total time.Duration) {
	if total > t.counted {
		m.tasks[t.task] += total - t.counted
		t.counted = total
	}
}

// read counts what a process has used until now. The caller has the lock.
func (m *meter) read(p *process) {
	if t := &p.tab; !t.closed {
		m.count(t, worktime.TreeCPU(p.cmd.Process.Pid))
		t.read = time.Now()
	}
}

// receive takes a message of a process.
func (m *meter) receive(p *process, message *wire.Message) {
	m.locked(func() {
		if message.Spent != nil {
			m.count(&p.tab, message.Spent.CPU)
		}
		if message.Statement != nil {
			m.add(*message.Statement)
		}
	})
}

// assign is called before each run of a process that serves. It reads the time when the task changes, and
// about once a second.
func (m *meter) assign(p *process, task string) {
	m.locked(func() {
		if t := &p.tab; t.read.IsZero() { // its start counts for its first run
			t.read = time.Now()
		} else if t.task != task || time.Since(t.read) > time.Second {
			m.read(p)
		}
		p.tab.task = task
	})
}

// beforeKill counts the children of a process that will not be able to reap them.
func (m *meter) beforeKill(p *process) { m.locked(func() { m.read(p) }) }

// reaped counts a process that has ended.
func (m *meter) reaped(p *process) {
	m.locked(func() {
		if state := p.cmd.ProcessState; state != nil {
			m.count(&p.tab, state.UserTime()+state.SystemTime())
		}
		p.tab.closed = true
	})
}

// spentOn returns the CPU time of a task so far.
func (m *meter) spentOn(task string) (cpu time.Duration) {
	m.locked(func() { cpu = m.tasks[task] })
	return cpu
}

// spentWith is like spentOn, and first counts all that a process has used. p may be nil.
func (m *meter) spentWith(p *process, task string) time.Duration {
	if p != nil {
		m.locked(func() { m.read(p) })
	}
	return m.spentOn(task)
}

// usualRun returns the mean CPU time of the search's runs, or 0 before the first statement.
func (m *meter) usualRun() (cpu time.Duration) {
	m.locked(func() {
		var runs uint64
		for _, kind := range m.stated.Kinds {
			runs += kind.Runs
		}
		cpu = total(m.stated.Kinds) / time.Duration(max(runs, 1))
	})
	return cpu
}
