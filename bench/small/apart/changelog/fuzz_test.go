package changelog

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		c.OneProcess = false
		key := cluster.Between("key", 0, 2)
		harness.Maker(c, "create")
		harness.Move(c, "append", key, harness.Optional(cluster.Between("value", 0, 3)))
		harness.Move(c, "latest", key)
		harness.Move(c, "checksum")
		harness.Move(c, "trim", cluster.Between("keep", 0, 3))
		harness.Move(c, "compact", harness.Optional(cluster.OneOf("tombstones", "yes")))
		harness.Move(c, "seal")
		harness.Move(c, "drop")
	})
}
