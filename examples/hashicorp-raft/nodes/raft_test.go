package raftnode

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Goroutines = true
		c.Faults &^= nodes.Duplication // calls travel over several TCP connections
		c.Tolerated = 1
		c.Quorum = (*node).hasQuorum
		c.Describe = describe
		s := settings{
			preVote:      c.ChooseBool("prevote"),
			fastPath:     c.ChooseBool("fastpath"),
			atomicVotes:  c.Option("votes", "split", "atomic") == "atomic",
			trailingLogs: c.ChooseInt("trailing", 2, 0, 8),
			batch:        c.ChooseInt("batch", 64, 1),
			snapshots:    c.ChooseBool("snapshots"),
			callTimeout:  time.Duration(c.ChooseInt("patience", 10, 1)) * time.Second,
		}
		c.Start = s.start

		c.Op("write", (*node).write)
		c.Op("read", (*node).read)
		if s.snapshots {
			c.Op("snapshot", (*node).snapshot)
		}
		if c.ChooseBool("transfers") {
			c.Op("transfer", (*node).transfer, nodes.AnyNode("target"))
		}
		if c.ChooseBool("membership") {
			c.Op("promote", (*node).promote, nodes.AnyNode("node"))
			c.Op("demote", (*node).demote, nodes.AnyNode("node"))
		}

		c.Progress("write")
		c.Answers("write", "read")
		c.Durable()
	})
}
