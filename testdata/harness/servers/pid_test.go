package servers

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzPID(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", ServeAlone)
	})
}
