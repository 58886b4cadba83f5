//go:build go1.27

package probe_test

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A harness reports state that no single node can see. Real harnesses declare
// their annotations in package-level variables.
func ExampleDeclare() {
	lag := probe.Declare(probe.VerbMax, "replication lag")
	split := probe.Declare(probe.VerbCover, "two leaders")

	// An engine makes these calls; here they print the feedback of one run.
	probe.Enable()
	probe.Trace(func(line string) { fmt.Println(line) })
	defer probe.Trace(nil)
	probe.Begin(1)
	defer probe.End()

	probe.Logf("node 2 is partitioned")
	probe.MaxUint(lag, 0, 7)
	probe.Cover(split)
	// Output:
	// node 2 is partitioned
	//     ijon max replication lag: 7
	//     ijon cover two leaders: true
}

// Always panics in any program, with or without an engine.
func ExampleAlways() {
	invariant := probe.Declare(probe.VerbAlways, "applied <= committed")
	defer func() { fmt.Println(recover()) }()

	applied, committed := 5, 4
	probe.Always(invariant, applied <= committed)
	// Output:
	// ijon: violated: always applied <= committed
}

// Each node has its own random stream, so a draw on one node does not change
// what another draws.
func ExampleNode() {
	probe.Seed(42)
	probe.Node(1)
	first := probe.Rand()

	probe.Seed(42)
	probe.Node(2)
	probe.Rand()
	probe.Node(1)
	fmt.Println(probe.Rand() == first)
	// Output:
	// true
}
