package servers

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzMkdir(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults |= cluster.Clock
		c.Machine("a", ServeOnce)
	})
}
