package compacted

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		revision := harness.Optional(cluster.Between("revision", 1, 4))
		only := harness.Optional(cluster.OneOf("only", "count", "revision"))
		harness.Maker(c, "create")
		harness.Move(c, "get", revision, only)
		harness.Move(c, "put", cluster.Between("value", 0, 3))
		harness.Move(c, "compact", cluster.Between("keep", 1, 3))
		harness.Move(c, "delete")
		harness.Move(c, "txn", cluster.OneOf("then", "nothing", "increment", "reset"), revision, only,
			harness.Optional(cluster.Between("ifValue", 0, 3)),
			harness.Optional(cluster.Between("ifRevision", 1, 4)))
	})
}
