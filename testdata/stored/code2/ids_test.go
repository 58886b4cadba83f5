package ids

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzIDs(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", Serve)
		c.Ready("ready")
		c.Faults = cluster.Kill
		c.LongestOutage = -1
	})
}
