package protocols

import (
	"errors"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type locker struct {
	Table
	env *nodes.Env[string]
}

func (n *locker) lock(nodes.Request)  { n.Lock(); n.env.Broadcast("lock") }
func (n *locker) Receive(int, string) { n.Lock() }

func FuzzLocks(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*locker, string]) {
		c.Start = func(env *nodes.Env[string]) *locker { return &locker{env: env} }
		c.Faults &^= nodes.Drift
		c.Op("lock", (*locker).lock)
		c.Finally("all locks expire", func(up []*locker) error {
			for _, n := range up {
				if n.Held() {
					return errors.New("a lock is still held")
				}
			}
			return nil
		})
	})
}
