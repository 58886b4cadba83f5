// Package gossip tests github.com/hashicorp/memberlist as a library, with its own goroutines and timers.
package gossip

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzMembers(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = c.ChooseInt("nodes", 3, 4, 5)
		c.Start = start
		c.Goroutines = true
		c.Recovery = 10 * time.Minute // lost gossip is repaired only by exchanges with random peers
		c.Op("update", (*node).update)
		c.Op("rejoin", (*node).rejoin)
		c.Converge((*node).String)
		c.Returns()
		c.Stops((*node).stop)
		c.Quiet(60, 15*time.Second) // an idle member sends a ping and an answer in a second
	})
}

// A node is a member whose metadata changes. It keeps nothing across a crash.
type node struct {
	nodes.NoMessages
	env     *nodes.Env[any]
	list    *memberlist.Memberlist
	meta    metadata
	leaving bool
	stopped bool
}

func start(env *nodes.Env[any]) *node {
	n := &node{env: env}
	n.create()
	go n.keepJoining()
	return n
}

func (n *node) create() {
	config := memberlist.DefaultLocalConfig()
	config.Name = n.env.Name()
	config.Transport = newTransport(n.env)
	config.Delegate = &n.meta
	config.EnableCompression = false // it would take most of the CPU time
	config.LogOutput = io.Discard
	n.list = must(memberlist.Create(config))
}

// keepJoining joins the peers that are not members. An application has to do so, because memberlist stops talking
// to a peer soon after it has declared it dead.
func (n *node) keepJoining() {
	for ; !n.stopped; time.Sleep(5 * time.Second) {
		for id := range n.env.Nodes {
			isPeer := func(m *memberlist.Node) bool { return m.Name == nodes.Name(id) }
			if !slices.ContainsFunc(n.list.Members(), isPeer) {
				n.list.Join([]string{nodes.Addr(id).String()}) // after an error, the next round tries again
			}
		}
	}
}

// update changes the node's metadata.
func (n *node) update(r nodes.Request) {
	n.meta.version = r.ID
	n.list.UpdateNode(time.Second) // it fails only by a timeout, after which the gossip goes on
}

// rejoin leaves the cluster gracefully, and comes back with a new list.
func (n *node) rejoin(nodes.Request) {
	if n.leaving {
		return
	}
	n.leaving = true
	n.list.Leave(time.Second) // after a timeout, the peers have to find out by themselves
	if err := n.list.Shutdown(); err != nil {
		panic(err)
	}
	n.create()
	n.leaving = false
}

func (n *node) stop() {
	n.stopped = true
	if err := n.list.Shutdown(); err != nil {
		panic(err)
	}
}

// String lists the members that the node knows, with their metadata. A node always knows itself, so the lists are
// equal only if all are complete.
func (n *node) String() string {
	var members []string
	for _, m := range n.list.Members() {
		members = append(members, fmt.Sprintf("%s=%s", m.Name, m.Meta))
	}
	slices.Sort(members)
	return strings.Join(members, " ")
}

// metadata is a memberlist.Delegate that publishes a number.
type metadata struct{ version uint64 }

func (m *metadata) NodeMeta(int) []byte           { return fmt.Append(nil, m.version) }
func (*metadata) NotifyMsg([]byte)                {}
func (*metadata) GetBroadcasts(int, int) [][]byte { return nil }
func (*metadata) LocalState(bool) []byte          { return nil }
func (*metadata) MergeRemoteState([]byte, bool)   {}
