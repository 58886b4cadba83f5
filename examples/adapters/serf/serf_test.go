// Package serf tests github.com/hashicorp/serf/serf, which gossips membership, tags and events.
//
// A search finds these failures:
//
//   - A removal is gossiped for ever.
//   - A member that has come back stays "leaving".
package serf

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzMembers(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = c.ChooseInt("nodes", 3, 4)
		c.Goroutines = true
		c.Recovery = 4 * time.Minute
		if !c.ChooseBool("crashes") {
			c.Faults &^= nodes.Crash
		}
		last := c.Nodes - 1
		lastHasLeft := false // it stays away after a crash too
		c.Start = func(env *nodes.Env[any]) *node { return start(env, env.ID == last && lastHasLeft) }
		c.Member = func(_ *node, id int) bool { return id != last || !lastHasLeft }

		c.Op("tag", (*node).tag, nodes.AtMost(10))
		c.Op("event", (*node).event, nodes.AtMost(10))
		if c.ChooseBool("rejoins") {
			c.Op("rejoin", (*node).rejoin, nodes.AtMost(10))
		}
		if c.ChooseBool("leaves") {
			c.Op("leave", func(n *node, _ nodes.Request) {
				lastHasLeft = n.leave() || lastHasLeft
			}, nodes.On(last), nodes.AtMost(1))
			c.Op("remove", (*node).remove, nodes.AnyNode("node"), nodes.AtMost(10))
		}

		c.Returns()
		c.Converge((*node).String)
		c.Quiet(60, 15*time.Second) // an idle member sends a ping and an answer in a second
	})
}

// A node keeps nothing across a crash.
type node struct {
	nodes.NoMessages
	env     *nodes.Env[any]
	serf    *serf.Serf // nil while the node is no member
	version string     // its tag
	events  map[string]bool
}

func start(env *nodes.Env[any], hasLeft bool) *node {
	n := &node{env: env}
	if !hasLeft {
		n.create()
	}
	go n.keepJoining()
	return n
}

func (n *node) create() {
	events := make(chan serf.Event, 1024)
	config := serf.DefaultConfig()
	config.NodeName = n.env.Name()
	config.EventCh = events
	config.Tags = map[string]string{"v": n.version}
	config.ReconnectInterval = 5 * time.Second
	config.DisableCoordinates = true
	config.LogOutput = n.env.T().Output()
	config.MemberlistConfig = memberlist.DefaultLocalConfig()
	config.MemberlistConfig.Transport = newTransport(n.env)
	config.MemberlistConfig.EnableCompression = false // it would take most of the CPU time
	config.MemberlistConfig.GossipInterval = 200 * time.Millisecond
	config.MemberlistConfig.LogOutput = io.Discard
	n.events = map[string]bool{}
	go n.watch(events, n.events)
	n.serf = must(serf.Create(config))
}

func (n *node) watch(events <-chan serf.Event, seen map[string]bool) {
	for e := range events {
		if e, ok := e.(serf.UserEvent); ok {
			if seen[e.Name] {
				n.env.Violated("no user event is delivered twice", "%s gets event %s again", n.env.Name(), e.Name)
			}
			seen[e.Name] = true
		}
	}
}

// keepJoining joins the peers to which serf does not connect again by itself.
func (n *node) keepJoining() {
	for ; ; time.Sleep(10 * time.Second) {
		for id := range n.env.Nodes {
			if status := n.status(id); n.serf != nil && (status == serf.StatusNone || status == serf.StatusLeft) {
				n.serf.Join([]string{nodes.Addr(id).String()}, false) // after an error, the next round tries again
			}
		}
	}
}

func (n *node) members() []serf.Member {
	if n.serf == nil {
		return nil
	}
	return n.serf.Members()
}

func (n *node) status(id int) serf.MemberStatus {
	for _, m := range n.members() {
		if m.Name == nodes.Name(id) {
			return m.Status
		}
	}
	return serf.StatusNone
}

func (n *node) tag(r nodes.Request) {
	if n.serf != nil {
		n.version = fmt.Sprint(r.ID)
		n.serf.SetTags(map[string]string{"v": n.version}) // after a timeout, the gossip goes on
	}
}

func (n *node) event(r nodes.Request) {
	if n.serf != nil {
		n.serf.UserEvent(fmt.Sprint(r.ID), nil, false)
	}
}

func (n *node) remove(r nodes.Request) {
	id := r.Int("node")
	if status := n.status(id); n.serf != nil && (status == serf.StatusFailed || status == serf.StatusLeft) {
		n.serf.RemoveFailedNode(nodes.Name(id))
	} else {
		n.env.Reject(r.ID)
	}
}

// leave reports whether the node was a member.
func (n *node) leave() bool {
	s := n.serf
	if s == nil {
		return false
	}
	n.serf = nil
	s.Leave() // after a timeout, the peers have to find out by themselves
	s.Shutdown()
	return true
}

func (n *node) rejoin(nodes.Request) {
	if n.leave() {
		n.create()
	}
}

// String has the members that have neither left nor failed, with their tags, and the user events.
func (n *node) String() string {
	var members []string
	for _, m := range n.members() {
		if m.Status == serf.StatusAlive || m.Status == serf.StatusLeaving {
			members = append(members, fmt.Sprintf("%s=%v%s", m.Name, m.Status, m.Tags["v"]))
		}
	}
	slices.Sort(members)
	return strings.Join(slices.Concat(members, slices.Sorted(maps.Keys(n.events))), " ")
}
