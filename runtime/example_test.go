//go:build go1.27

package ijon_test

import (
	"fmt"

	ijon "github.com/ijongo/ijongo/runtime"
)

// A harness reports state that no single node can see. Real harnesses declare
// their annotations in package-level variables.
func ExampleDeclare() {
	lag := ijon.Declare(ijon.VerbMax, "replication lag")
	split := ijon.Declare(ijon.VerbCover, "two leaders")

	// An engine makes these calls; here they print the feedback of one run.
	ijon.Enable()
	ijon.Trace(func(line string) { fmt.Println(line) })
	defer ijon.Trace(nil)
	ijon.Begin(1)
	defer ijon.End()

	ijon.Logf("node 2 is partitioned")
	ijon.MaxUint(lag, 0, 7)
	ijon.Cover(split)
	// Output:
	// node 2 is partitioned
	//     ijon max replication lag: 7
	//     ijon cover two leaders: true
}

// Always panics in any program, with or without an engine.
func ExampleAlways() {
	invariant := ijon.Declare(ijon.VerbAlways, "applied <= committed")
	defer func() { fmt.Println(recover()) }()

	applied, committed := 5, 4
	ijon.Always(invariant, applied <= committed)
	// Output:
	// ijon: violated: always applied <= committed
}

// Each node has its own random stream, so a draw on one node does not change
// what another draws.
func ExampleNode() {
	ijon.Seed(42)
	ijon.Node(1)
	first := ijon.Rand()

	ijon.Seed(42)
	ijon.Node(2)
	ijon.Rand()
	ijon.Node(1)
	fmt.Println(ijon.Rand() == first)
	// Output:
	// true
}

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
