//go:build go1.27

package nodes

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// Node 0 grants numbered leases of one timeout. A holder counts that time from its request.
var leaseFamily = family{
	name:     "lease",
	survives: everyFault &^ Drift,
	describe: harnessOf(func(c *Cluster[*leaseNode, leaseMessage], v variant) {
		c.Start = v.startLease
		c.Op("acquire", (*leaseNode).acquire)
		c.Answers("acquire")
		c.Always("one holder", hasOneHolder)
	}),
	bugs: []bug{
		{trustsClocks, "one holder", Drift, []nemesis.Verb{nemesis.Advance}},
		{countsTicks, "one holder", Pause, []nemesis.Verb{nemesis.Pause}},
		{name: ignoresDelay, check: "one holder"},
		{missingSync, "all nodes agree", Crash, []nemesis.Verb{nemesis.Kill}},
	},
}

func hasOneHolder(up []*leaseNode) error {
	var holders course.Set
	for _, n := range up {
		if n.now().Before(n.heldUntil) {
			holders |= course.Only(n.env.ID)
		}
	}
	if holders.Len() > 1 {
		return fmt.Errorf("%v hold the lease", holders)
	}
	return nil
}

type leaseMessage struct {
	request uint64
	asked   time.Time
	lease   int // 0 in a request
}

type leaseNode struct {
	variant
	env       *Env[leaseMessage]
	now       func() time.Time
	heldUntil time.Time

	file         *File[int]
	leases       int
	grantedUntil time.Time
}

func (v variant) startLease(env *Env[leaseMessage]) *leaseNode {
	n := &leaseNode{variant: v, env: env, now: env.Now, file: Open[int](env, "leases")}
	v.sync(n.file)
	n.leases = len(n.file.Records())
	n.grantedUntil = env.Now().Add(v.timeout) // a lease from before the crash may still run
	if v.bug == countsTicks {
		nextTick := env.Now().Add(v.period) // only a pause lets it fall behind the clock
		env.Every(v.period, func() { nextTick = nextTick.Add(v.period) })
		n.now = func() time.Time { return nextTick }
	}
	return n
}

func (n *leaseNode) acquire(r Request) {
	n.env.Send(0, leaseMessage{request: r.ID, asked: n.env.Now()})
}

func (n *leaseNode) Receive(from int, m leaseMessage) {
	switch now := n.env.Now(); {
	case m.lease != 0:
		if n.bug == ignoresDelay {
			m.asked = now
		}
		n.heldUntil = m.asked.Add(n.timeout)
		n.env.Agree("the holder of lease", m.lease, n.env.ID)
		n.env.Answer(m.request, 0)
	case now.Before(n.grantedUntil):
		n.env.Reject(m.request)
	default:
		n.grantedUntil = now.Add(n.timeout)
		n.leases++
		n.file.Append(from)
		n.sync(n.file)
		m.lease = n.leases
		n.env.Send(from, m)
	}
}
