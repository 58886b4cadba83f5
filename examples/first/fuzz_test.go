// Package first tests the unmodified library go.etcd.io/raft/v3. Read this file first, and then node_test.go.
package first

import (
	"encoding/binary"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
	pb "go.etcd.io/raft/v3/raftpb"
)

// FuzzRaft declares what clients can ask of a node. The search chooses the moments and the nodes, and adds the faults.
func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, *pb.Message]) {
		c.Nodes = 3
		c.Start = start
		c.Op("write", (*node).write)
		c.Op("read", (*node).read)
		c.Op("leave", (*node).leave, nodes.On(1, 2)) // node 0 stays, since raft needs a voter
		c.Describe = func(m *pb.Message) string { return m.GetType().String() }
	})
}

// write appends the request's ID to the log. It is answered when a node applies that entry.
func (n *node) write(r nodes.Request) {
	if n.raft.Propose(encode(r.ID)) != nil {
		n.env.Reject(r.ID)
	}
	n.work()
}

// read asks raft for an index as of which a read is linearizable. A server would answer once it has applied that index.
func (n *node) read(r nodes.Request) {
	n.raft.ReadIndex(encode(r.ID))
	n.work()
}

// leave proposes to remove this node from the cluster.
func (n *node) leave(r nodes.Request) {
	change := &pb.ConfChange{Type: new(pb.ConfChangeRemoveNode), NodeId: new(uint64(n.env.ID + 1))}
	if n.raft.ProposeConfChange(change) != nil {
		n.env.Reject(r.ID)
	}
	n.work()
}

func encode(request uint64) []byte { return binary.BigEndian.AppendUint64(nil, request) }
func decode(data []byte) uint64    { return binary.BigEndian.Uint64(data) }

func must(err error) {
	if err != nil {
		panic(err)
	}
}
