package library

import "math/rand"

type Node struct{ ID, Timeout, Votes int }

// Count has a random number and a map order that do not matter.
func (n *Node) Count() {
	n.ID = rand.Int()
	for _, votes := range map[int]int{1: 1, 2: 2} {
		n.Votes += votes
	}
}

func (n *Node) Reset() { n.Timeout = rand.Intn(1000) }
