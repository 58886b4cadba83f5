package lastid

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		harness.Maker(c, "create", cluster.OneOf("dedupe", "off", "on"), cluster.Between("limit", 0, 3))
		harness.Move(c, "publish", cluster.OneOf("subject", "s0", "s1"),
			harness.Optional(cluster.OneOf("id", "m0", "m1", "m2")),
			harness.Optional(cluster.OneOf("expectID", "m0", "m1", "m2")),
			harness.Optional(cluster.Between("expectSequence", 0, 3)),
			harness.Optional(cluster.OneOf("expectSubject", "s0", "s1")),
			harness.Optional(cluster.OneOf("discard", "old", "new")),
			harness.Optional(cluster.OneOf("rollup", "subject", "all")))
		harness.Move(c, "purge")
		harness.Move(c, "delete")
		harness.Invariant(c, "streams accept messages", func(streams map[string]stream) error {
			for _, name := range harness.Names.Values {
				if streams[name].Stopped {
					return fmt.Errorf("%s has stopped", name)
				}
			}
			return nil
		})
	})
}
