package chain

import (
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type node struct {
	Log
	env     *nodes.Env[Entry]
	trouble string
}

func FuzzChain(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, Entry]) {
		c.Nodes = c.ChooseInt("nodes", 2, 3, 5)
		c.Faults &^= nodes.Crash
		careful := c.Option("careful", "off", "on") == "on" || os.Getenv("CHAIN_FIXED") != ""
		trouble := c.Option("trouble", "none", "panic", "exit", "hang")
		c.Start = func(env *nodes.Env[Entry]) *node {
			n := &node{Log{Careful: careful}, env, trouble}
			if env.ID == 0 {
				env.Every(time.Second, n.resend)
			}
			return n
		}
		if os.Getenv("CHAIN_GROWN") != "" {
			c.Op("idle", func(*node, nodes.Request) {})
		}
		c.Op("write", (*node).write)
		c.Progress("write")
	})
}

func (n *node) write(r nodes.Request) {
	if n.env.ID == 0 {
		e := Entry{len(n.Values), r.ID}
		n.Receive(0, e)
		n.env.Broadcast(e)
	}
}

func (n *node) resend() {
	for i, value := range n.Values {
		n.env.Broadcast(Entry{i, value})
	}
}

func (n *node) Receive(_ int, e Entry) {
	if !n.Accept(e) {
		return
	}
	if e.Index >= len(n.Values) {
		n.makeTrouble()
	}
	n.env.Decide(uint64(len(n.Values)), e.Value)
}

func (n *node) makeTrouble() {
	switch n.trouble {
	case "panic":
		panic("a gap")
	case "exit":
		os.Exit(7)
	}
	for n.trouble == "hang" {
	}
}
