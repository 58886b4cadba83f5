package learner

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a")
		c.OneProcess = false
		harness.Maker(c, "add", cluster.OneOf("role", "voter", "learner", "witness", "observer"))
		harness.Move(c, "catchup")
		harness.Move(c, "promote")
		harness.Move(c, "relocate", cluster.Between("zone", 0, 2))
		harness.Move(c, "remove")
	})
}
