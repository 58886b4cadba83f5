//go:build go1.27

package ijon_test

import (
	"fmt"

	ijon "github.com/ijongo/ijongo/runtime"
)

// A file that a sidecar adds to the system under test offers a function, and the
// harness uses it if it is there.
func ExampleOffer() {
	ijon.Offer("raft.term", func() uint64 { return 3 })

	if term, ok := ijon.Offered("raft.term").(func() uint64); ok {
		fmt.Println("term", term())
	}
	// Output:
	// term 3
}
