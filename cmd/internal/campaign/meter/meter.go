package meter

import (
	"context"
	"os"
	"sync"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Meter adds up the CPU time of a campaign's processes by their tasks, and the statements of its
// workers. Any goroutine may use it. The nil meter counts nothing.
type Meter struct {
	mu     sync.Mutex
	tasks  map[string]time.Duration
	stated wire.Account
	dear   map[string]*wire.Outcome // of its dearest runs, by name
	own    time.Duration            // what this process had used when the campaign began
}

// New returns a meter. What this process has used so far does not count.
func New() *Meter {
	own, _ := worktime.CPU(os.Getpid())
	return &Meter{tasks: map[string]time.Duration{}, dear: map[string]*wire.Outcome{}, own: own}
}

type taskKey struct{}

// WithTask returns a context whose runs count for a task.
func WithTask(ctx context.Context, task string) context.Context {
	return context.WithValue(ctx, taskKey{}, task)
}

// TaskOf returns the task that [WithTask] has given to ctx, or else [wire.Remainder].
func TaskOf(ctx context.Context) string {
	if task, ok := ctx.Value(taskKey{}).(string); ok {
		return task
	}
	return wire.Remainder
}

// locked calls f with the lock, unless m is nil.
func (m *Meter) locked(f func()) {
	if m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		f()
	}
}

// SpentOn returns the CPU time of a task so far.
func (m *Meter) SpentOn(task string) (cpu time.Duration) {
	m.locked(func() { cpu = m.tasks[task] })
	return cpu
}

// UsualRun returns the mean CPU time of the search's runs, or 0 before the first statement.
func (m *Meter) UsualRun() (cpu time.Duration) {
	m.locked(func() {
		var runs uint64
		for _, kind := range m.stated.Kinds {
			runs += kind.Runs
		}
		cpu = total(m.stated.Kinds) / time.Duration(max(runs, 1))
	})
	return cpu
}
