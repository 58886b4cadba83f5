package protocols

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

const term = 20 * time.Second

// A tenant has a lease, which the heartbeats of its peer renew.
type tenant struct {
	env        *nodes.Env[int]
	expiry     nodes.Timer
	hasLease   bool
	hasExpired bool
}

func startTenant(env *nodes.Env[int]) *tenant {
	n := &tenant{env: env, hasLease: true}
	n.expiry = env.After(term, func() { n.hasLease, n.hasExpired = false, !isEdited("recovery") })
	env.Every(time.Second, func() { env.Broadcast(0) })
	return n
}

func (n *tenant) Receive(int, int) {
	n.hasLease = true
	n.expiry.Reset(term)
}

func (n *tenant) use(r nodes.Request) {
	if !n.hasLease || n.hasExpired {
		n.hasExpired = false
		n.env.Reject(r.ID)
		return
	}
	if !isEdited("renewal") { // BUG: a request is no sign of the peer
		n.expiry.Reset(term)
	}
	n.env.Answer(r.ID, 0)
}

func FuzzLease(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*tenant, int]) {
		c.Nodes = 2
		c.Start = startTenant
		c.Op("use", (*tenant).use)
		isOff := isEdited("conditions")
		switch c.Option("check", "silence", "health", "two", "never") {
		case "silence":
			c.WhileIsolated("the lease ends", term, func(n *tenant) bool { return !n.hasLease || isOff })
		case "health":
			if !isEdited("accepts") {
				c.Accepts("use", 2*time.Second, func(*tenant) bool { return !isOff })
			}
		case "two":
			c.Op("other", (*tenant).use)
			c.Accepts("use", 2*time.Second, nil)
			c.Accepts("other", 2*time.Second, func(*tenant) bool { return false })
		case "never":
			c.WhileIsolated("the lease ends", term, func(*tenant) bool { return true })
		}
	})
}
