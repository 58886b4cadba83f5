// Package gossip spreads the highest number that any node has seen.
package gossip

import "time"

// A Node has one goroutine, which sends its number to all peers once a second.
type Node struct{ in, out chan uint64 }

// Start returns a running node. If it is forgetful, an older number replaces a newer one.
func Start(broadcast func(uint64), forgetful bool) *Node {
	n := &Node{make(chan uint64), make(chan uint64)}
	go n.loop(broadcast, forgetful)
	return n
}

func (n *Node) loop(broadcast func(uint64), forgetful bool) {
	var highest uint64
	tick := time.Tick(time.Second)
	for {
		select {
		case x := <-n.in:
			if forgetful && x < highest {
				panic("an old number")
			}
			highest = max(highest, x)
		case n.out <- highest:
		case <-tick:
			broadcast(highest)
		}
	}
}

// Receive takes the number of a peer.
func (n *Node) Receive(from int, x uint64) { n.in <- x }

// Highest returns the highest number so far.
func (n *Node) Highest() uint64 { return <-n.out }
