package batch

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		batches := cluster.OneOf("batches", "off", "fast", "atomic")
		harness.Maker(c, "create", batches)
		harness.Move(c, "update", batches)
		harness.Move(c, "publish")
		harness.Move(c, "batch", cluster.Between("size", 1, 4))
		harness.Move(c, "delete")
		harness.Invariant(c, "every sequence number has a message", func(streams map[string]stream) error {
			for _, name := range harness.Names.Values {
				if st := streams[name]; st.Stored != st.Last {
					return fmt.Errorf("%s has %d of %d messages", name, st.Stored, st.Last)
				}
			}
			return nil
		})
	})
}
