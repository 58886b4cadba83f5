package protocols

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// Node a is a client. It repeats a request until both servers have it.
type message struct {
	ID  uint64
	Ack bool
}

type client struct {
	env     *nodes.Env[message]
	waiting map[uint64]map[int]bool
}

func (c *client) put(r nodes.Request) {
	c.waiting[r.ID] = map[int]bool{}
	c.env.Broadcast(message{ID: r.ID})
}

func (c *client) Receive(from int, m message) {
	if acks, ok := c.waiting[m.ID]; ok {
		acks[from] = true
		if len(acks) == 2 {
			delete(c.waiting, m.ID)
			c.env.Answer(m.ID, 0)
		}
	}
}

type server struct{ env *nodes.Env[message] }

func (s *server) Receive(from int, m message) {
	s.env.Decide(m.ID, m.ID)
	s.env.Send(from, message{m.ID, true})
}

func FuzzRoles(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[nodes.Node[message], message]) {
		c.Start = func(env *nodes.Env[message]) nodes.Node[message] {
			if env.ID > 0 {
				return &server{env}
			}
			n := &client{env, map[uint64]map[int]bool{}}
			env.Every(time.Second, func() {
				for id := range n.waiting {
					env.Broadcast(message{ID: id})
				}
			})
			return n
		}
		c.Op("put", func(n nodes.Node[message], r nodes.Request) {
			if client, ok := n.(*client); ok {
				client.put(r)
			}
		})
		c.Member = func(_ nodes.Node[message], id int) bool { return id > 0 } // only servers decide
		c.Progress("put")
	})
}
