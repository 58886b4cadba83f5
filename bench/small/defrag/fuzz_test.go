package defrag

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		harness.Maker(c, "create")
		harness.Move(c, "increment", cluster.Between("by", 1, 3))
		harness.Move(c, "delete")
		harness.Command(c, "defragment")
	})
}
