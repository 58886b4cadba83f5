//go:build go1.27

package cluster_test

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// Three machines run an unmodified main package, each with its own flags and configuration file.
// These calls only describe the cluster. The simulator starts the programs in each run.
func ExampleCluster_Program() {
	var c cluster.Cluster // in a harness, the argument of the function passed to Fuzz

	for _, name := range []string{"a", "b", "c"} {
		c.Program(name, "example.com/kv/cmd/server", "-id", name, "-config", "kv.conf")
		c.WriteFile(name, "kv.conf", "peers = a:7000, b:7000, c:7000")
	}
	c.Ready("listening on") // clients wait for this log line
	c.Forbid("corrupt")     // this log line fails the run
	c.Faults = cluster.Kill | cluster.Power

	fmt.Println(c.Machines())
	// Output:
	// [a b c]
}

// The search draws a few numbers of a wide range, and a scenario may give any number within it.
func ExampleBetween() {
	keep := cluster.Between("keep", 0, 100) // an argument for Cluster.Move
	fmt.Println(keep.Values)
	fmt.Println(keep.Check("17"))
	fmt.Println(keep.Check("101"))
	// Output:
	// [0 1 2 3 4 8 16 32 64 100]
	// <nil>
	// not an integer from 0 to 100
}
