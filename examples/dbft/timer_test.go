package dbft

import (
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A timer implements dbft.Timer on a node's clock. It calls fire instead of sending on a channel.
type timer struct {
	env  *nodes.Env[message]
	fire func(height uint32, view byte)

	height  uint32
	view    byte
	due     time.Time
	pending nodes.Timer
}

func (t *timer) Now() time.Time      { return t.env.Now() }
func (t *timer) Height() uint32      { return t.height }
func (t *timer) View() byte          { return t.view }
func (t *timer) C() <-chan time.Time { return nil }

func (t *timer) Reset(height uint32, view byte, d time.Duration) {
	t.height = height
	t.view = view
	t.due = t.Now()
	t.Extend(d)
}

func (t *timer) Extend(d time.Duration) {
	t.due = t.due.Add(d)
	t.pending.Stop()
	t.pending = t.env.After(t.due.Sub(t.Now()), func() { t.fire(t.height, t.view) })
}
