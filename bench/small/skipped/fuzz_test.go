package skipped

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		harness.Maker(c, "create")
		harness.Move(c, "publish")
		harness.Move(c, "erase", cluster.OneOf("which", "oldest", "newest"))
		harness.Move(c, "purge")
		harness.Move(c, "delete")
	})
}
