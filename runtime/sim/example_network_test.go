//go:build go1.27

package sim_test

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/sim"
)

// A partition is one-way. It drops new messages and holds those already sent.
func ExampleNetwork_Partition() {
	var net sim.Network
	net.Reset(3)
	net.Send(0, 1, "old")

	net.Partition(1<<0, 1<<1|1<<2) // from node 0 to nodes 1 and 2
	fmt.Println("accepted:", net.Send(0, 1, "new"))
	fmt.Println("deliverable:", net.Open(0) >= 0)

	net.Heal()
	link := net.Open(0)
	from, to := net.Link(link)
	fmt.Println(from, "->", to, net.Take(link))
	// Output:
	// accepted: false
	// deliverable: false
	// 0 -> 1 old
}
