//go:build go1.27

package nodes

// Each node numbers its requests, and the others apply each number once.
var windowFamily = family{
	name:     "window",
	survives: everyFault &^ Crash,
	describe: harnessOf(func(c *Cluster[*windowNode, uint64], v variant) {
		c.Start = func(env *Env[uint64]) *windowNode {
			return &windowNode{variant: v, env: env, seen: map[[2]uint64]bool{}}
		}
		c.Op("send", (*windowNode).send)
	}),
	bugs: []bug{{name: forgetsOldNumbers, check: "all nodes agree"}},
}

const forgetsOldNumbers bugName = "forgets old numbers"

type windowNode struct {
	variant
	env     *Env[uint64]
	sent    uint64
	applied int
	seen    map[[2]uint64]bool // by sender and number
}

func (n *windowNode) send(Request) {
	n.sent++
	n.env.Broadcast(n.sent)
}

func (n *windowNode) Receive(from int, number uint64) {
	const window = 64
	key := [2]uint64{uint64(from), number}
	if n.seen[key] {
		return
	}
	n.seen[key] = true
	if n.bug == forgetsOldNumbers {
		delete(n.seen, [2]uint64{uint64(from), number - window})
	}
	n.applied++
	n.env.Agree("the turn of", [3]uint64{uint64(n.env.ID), key[0], key[1]}, n.applied)
}
