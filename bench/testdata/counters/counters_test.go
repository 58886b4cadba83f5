package counters

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzCounters(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power | cluster.Pause
		for _, name := range []string{"a", "b"} {
			c.Machine(name, func() { Serve(name) })
		}
	})
}
