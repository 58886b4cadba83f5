//go:build go1.26

// Package nodes tests a protocol library, such as one for consensus, replication or gossip. You write one node: how
// it starts, and what it does with a message, a timer or a request. The package runs several of them, and owns their
// network, clocks and disks. For servers that open their own sockets, use
// [github.com/ijongo/ijongo/runtime/cluster] instead.
//
//	func FuzzLog(f *testing.F) {
//		nodes.Fuzz(f, func(c *nodes.Cluster[*node, paxos.Message]) {
//			c.Nodes = c.ChooseInt("nodes", 3, 5)
//			c.Start = start
//			c.Op("propose", (*node).propose)
//			c.Progress("propose")
//		})
//	}
//
//	func start(env *nodes.Env[paxos.Message]) *node {
//		n := &node{paxos.New(env.ID, env.Nodes, env.Send)}
//		n.OnCommit = func(slot, value uint64) { env.Decide(slot, value) }
//		env.Every(100*time.Millisecond, n.Tick)
//		return n
//	}
//
//	func (n *node) Receive(from int, m paxos.Message) { n.Step(m) }
//	func (n *node) propose(r nodes.Request)           { n.Propose(r.ID) }
//
// A library that wants a net.Conn or a blocking call needs no Receive; see [NoMessages].
//
// A run has two parts. First the search takes steps: it lets time pass, delivers messages, calls operations and
// injects faults, above all where a node passes a comment such as //ijon:cover elected. Then comes the recovery, in
// which there are no faults, and the checks of liveness have to come true.
// A failure is saved as a scenario, in which the nodes 0, 1, 2 are called a, b, c.
//
// In the repository, docs/guides/libraries.md is the guide, and docs/reference/nodes.md has the exact rules.
//
// The package needs a toolchain of Go 1.26 or later, and no other module.
package nodes
