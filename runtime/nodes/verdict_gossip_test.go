//go:build go1.27

package nodes

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
)

// A counter as a CRDT: each node counts its own additions, and gossips all counts that it knows.
var gossipFamily = family{
	name:     "gossip",
	survives: everyFault,
	describe: harnessOf(func(c *Cluster[*gossipNode, []int], v variant) {
		added := 0
		c.Tolerated = v.nodes - 1
		c.Start = v.startGossip
		c.Op("add", func(n *gossipNode, _ Request) {
			n.add()
			added++
		})
		c.Converge(func(n *gossipNode) string { return fmt.Sprint(n.counts) })
		c.Finally("no addition is lost", func(up []*gossipNode) error {
			if total := up[0].total(); total < added {
				return fmt.Errorf("the counter is %d after %d additions", total, added)
			}
			return nil
		})
	}),
	bugs: []bug{
		{missingSync, "no addition is lost", Crash, []nemesis.Verb{nemesis.Kill}},
		{noRetransmission, "all replicas converge", Loss | Crash, []nemesis.Verb{nemesis.Lose}},
		{name: needsAllNodes, check: "all replicas converge"},
		{name: evictsForEver, check: "all replicas converge", shownBy: []nemesis.Verb{nemesis.Partition}},
	},
}

// gossipPatience is the number of periods after which a silent peer counts as dead.
const gossipPatience = 5

type gossipNode struct {
	variant
	env    *Env[[]int]
	file   *File[int]
	counts []int
	silent []int // the periods since the latest message of each peer
}

func (v variant) startGossip(env *Env[[]int]) *gossipNode {
	n := &gossipNode{variant: v, env: env, counts: make([]int, v.nodes), silent: make([]int, v.nodes)}
	n.file = Open[int](env, "count")
	v.sync(n.file)
	for _, count := range n.file.Records() {
		n.counts[env.ID] = count
	}
	if v.bug != noRetransmission {
		env.Every(v.period, n.tick)
	}
	return n
}

func (n *gossipNode) tick() {
	for peer := range n.silent {
		n.silent[peer]++
	}
	n.spread()
}

func (n *gossipNode) spread() {
	if n.bug == needsAllNodes { // a ring
		n.env.Send((n.env.ID+1)%n.nodes, n.counts)
	} else {
		n.env.Broadcast(n.counts)
	}
}

func (n *gossipNode) add() {
	n.counts[n.env.ID]++
	n.file.Append(n.counts[n.env.ID])
	n.sync(n.file)
	n.spread()
}

func (n *gossipNode) Receive(from int, counts []int) {
	if n.bug == evictsForEver && n.silent[from] > gossipPatience {
		return
	}
	n.silent[from] = 0
	for id := range counts {
		counts[id] = max(counts[id], n.counts[id])
	}
	if !slices.Equal(counts, n.counts) {
		n.counts = counts // the message belongs to the receiver
		n.spread()
	}
}

func (n *gossipNode) total() (sum int) {
	for _, count := range n.counts {
		sum += count
	}
	return sum
}
