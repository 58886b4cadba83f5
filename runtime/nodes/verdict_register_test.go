//go:build go1.27

package nodes

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// The registers of Attiya, Bar-Noy and Dolev: a request asks a quorum for the newest version, and then stores one.
var registerFamily = family{
	name:     "register",
	survives: everyFault,
	describe: harnessOf(func(c *Cluster[*registerNode, registerMessage], v variant) {
		c.Tolerated = v.minority()
		c.Start = v.startRegister
		c.Op("write", func(n *registerNode, r Request) { n.begin(r, true) }, OneOf("key", "x", "y"))
		c.Op("read", func(n *registerNode, r Request) { n.begin(r, false) }, OneOf("key", "x", "y"))
		c.Answers("write", "read")
	}),
	bugs: []bug{
		{name: missingSync, check: "the history is linearizable", needs: Crash},
		{name: smallQuorum, check: "the history is linearizable"},
		{name: noWriteBack, check: "the history is linearizable"},
		{name: localRead, check: "the history is linearizable", shownBy: []nemesis.Verb{nemesis.Deliver, nemesis.Hold}},
		{name: needsAllNodes, check: "requests are answered"},
		{name: staysBusy, check: "requests are answered", needs: Loss | Crash},
	},
}

type registerVersion struct{ counter, value uint64 }

func (v registerVersion) isAfter(w registerVersion) bool {
	return v.counter > w.counter || v.counter == w.counter && v.value > w.value
}

type registerMessage struct {
	request uint64
	key     string
	version registerVersion
	stores  bool // it belongs to the second phase
	isReply bool
}

type registerCall struct {
	registerMessage
	writes  bool
	replied course.Set
}

type registerNode struct {
	variant
	env      *Env[registerMessage]
	file     *File[registerMessage]
	versions map[string]registerVersion
	calls    map[uint64]*registerCall
}

func (v variant) startRegister(env *Env[registerMessage]) *registerNode {
	n := &registerNode{variant: v, env: env, versions: map[string]registerVersion{}, calls: map[uint64]*registerCall{}}
	n.file = Open[registerMessage](env, "versions")
	v.sync(n.file)
	for _, m := range n.file.Records() {
		n.versions[m.key] = m.version
	}
	return n
}

func (n *registerNode) begin(r Request, writes bool) {
	switch key := r.Text("key"); {
	case n.bug == localRead && !writes:
		n.env.Read(r.ID, key, n.versions[key].value)
	case n.bug == staysBusy && len(n.calls) >= 2: // a call whose messages are lost never ends
	default:
		n.calls[r.ID] = &registerCall{request: r.ID, key: key, writes: writes}
		n.ask(n.calls[r.ID])
	}
}

func (n *registerNode) ask(c *registerCall) {
	c.replied = 0
	n.env.Broadcast(c.registerMessage)
	n.env.Send(n.env.ID, c.registerMessage)
}

func (n *registerNode) Receive(from int, m registerMessage) {
	if !m.isReply {
		n.serve(from, m)
		return
	}
	c := n.calls[m.request]
	if c == nil || c.stores != m.stores {
		return
	}
	if !c.stores && m.version.isAfter(c.version) {
		c.version = m.version
	}
	c.replied |= course.Only(from)
	if c.replied.Len() == n.quorum() {
		n.endPhase(c)
	}
}

func (n *registerNode) serve(from int, m registerMessage) {
	if m.version.isAfter(n.versions[m.key]) {
		n.file.Append(m)
		n.sync(n.file)
		n.versions[m.key] = m.version
	}
	m.version = n.versions[m.key]
	m.isReply = true
	n.env.Send(from, m)
}

func (n *registerNode) endPhase(c *registerCall) {
	switch {
	case c.writes && c.stores:
		n.env.Wrote(c.request, c.key)
		delete(n.calls, c.request)
	case !c.writes && (c.stores || n.bug == noWriteBack):
		n.env.Read(c.request, c.key, c.version.value)
		delete(n.calls, c.request)
	default:
		if c.writes {
			c.version = registerVersion{c.version.counter + 1, c.request}
		}
		c.stores = true
		n.ask(c)
	}
}
