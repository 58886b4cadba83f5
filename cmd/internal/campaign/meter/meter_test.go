package meter

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestTasksAddUp(t *testing.T) {
	m := New()
	worker, runner := m.Open(0, wire.TaskSearch), m.Open(0, wire.Remainder)
	worker.Receive(&wire.Message{Spent: &wire.Spent{CPU: 2 * time.Second}})
	worker.Close(3 * time.Second)
	runner.Assign(TaskOf(WithTask(t.Context(), wire.TaskShrink)))
	runner.Close(time.Second)
	a := m.Account()
	searched, shrunk := wire.PartOf(&a.Tasks, wire.TaskSearch).CPU, wire.PartOf(&a.Tasks, wire.TaskShrink).CPU
	if searched != 3*time.Second || shrunk != time.Second || a.CPU != total(a.Tasks) {
		t.Errorf("%v in the tasks %+v", a.CPU, a.Tasks)
	}
}
