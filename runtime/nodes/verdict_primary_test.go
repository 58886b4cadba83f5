//go:build go1.27

package nodes

import "github.com/ijongo/ijongo/runtime/internal/common/nemesis"

// Node 0 sends its values to the backups, and relies on the links for all else.
var streamFamily = family{
	name:     "stream",
	survives: Partition | Pause | Drift,
	describe: harnessOf(func(c *Cluster[*streamNode, uint64], _ variant) {
		c.Start = func(env *Env[uint64]) *streamNode { return &streamNode{env: env} }
		c.Op("write", (*streamNode).write)
		c.Progress("write")
		c.Durable()
	}),
	bugs: []bug{
		{noRetransmission, "all nodes decide the same", Loss, []nemesis.Verb{nemesis.Lose, nemesis.Block, nemesis.Partition}},
		{noDeduplication, "all nodes decide the same", Duplication, []nemesis.Verb{nemesis.Duplicate}},
		{assumesOrder, "all nodes decide the same", Reordering, []nemesis.Verb{nemesis.Reorder, nemesis.Postpone}},
	},
}

type streamNode struct {
	env  *Env[uint64]
	next uint64
}

func (n *streamNode) write(r Request) {
	if n.env.ID == 0 {
		n.Receive(0, r.ID)
		n.env.Broadcast(r.ID)
	}
}

func (n *streamNode) Receive(_ int, value uint64) {
	n.env.Decide(n.next, value)
	n.next++
}

// Node 0 has a log on its disk. The backups have none, and ask for a snapshot when they are behind.
var primaryFamily = family{
	name:     "primary",
	survives: everyFault,
	describe: harnessOf(func(c *Cluster[*primaryNode, primaryMessage], v variant) {
		c.Start = v.startPrimary
		c.Op("write", (*primaryNode).write)
		c.Progress("write")
		c.Answers("write")
		c.Durable()
	}),
	bugs: []bug{
		{missingSync, "all nodes decide the same", Crash, []nemesis.Verb{nemesis.Kill}},
		{sendBeforeSync, "all nodes decide the same", Crash, []nemesis.Verb{nemesis.Kill}},
		{trustsRecords, "all nodes decide the same", Crash, []nemesis.Verb{nemesis.Kill}},
		{noRetransmission, "every member makes progress", Loss | Reordering | Crash, []nemesis.Verb{nemesis.Lose}},
		{skipsDecision, "no decision is lost", Loss | Reordering | Crash, []nemesis.Verb{nemesis.Lose}},
		{name: ignoresRequests, check: "requests are answered"},
	},
}

// A primaryMessage without a value is a snapshot, or the question for one.
type primaryMessage struct{ slot, value uint64 }

type primaryNode struct {
	variant
	env  *Env[primaryMessage]
	file *File[primaryMessage]
	last uint64
}

func (v variant) startPrimary(env *Env[primaryMessage]) *primaryNode {
	n := &primaryNode{variant: v, env: env, file: Open[primaryMessage](env, "log")}
	if v.bug != trustsRecords {
		v.sync(n.file)
	}
	for _, m := range n.file.Records() {
		n.apply(m)
	}
	if env.ID != 0 && v.bug != noRetransmission {
		env.Every(v.period, func() { env.Send(0, primaryMessage{slot: n.last}) })
	}
	return n
}

func (n *primaryNode) write(r Request) {
	if n.env.ID != 0 {
		if n.bug != ignoresRequests {
			n.env.Reject(r.ID)
		}
		return
	}
	m := primaryMessage{n.last + 1, r.ID}
	n.file.Append(m)
	if n.bug == sendBeforeSync {
		n.env.Broadcast(m)
		n.sync(n.file)
	} else {
		n.sync(n.file)
		n.env.Broadcast(m)
	}
	n.apply(m)
	n.env.Answer(r.ID, m.slot)
}

func (n *primaryNode) Receive(from int, m primaryMessage) {
	switch {
	case n.env.ID == 0:
		if m.slot < n.last {
			n.env.Send(from, primaryMessage{slot: n.last})
		}
	case m.slot <= n.last:
	case m.value == 0:
		n.last = m.slot
		n.env.Restored(m.slot)
	case m.slot == n.last+1 || n.bug == skipsDecision:
		n.apply(m)
	}
}

func (n *primaryNode) apply(m primaryMessage) {
	n.last = m.slot
	n.env.Decide(m.slot, m.value)
}
