package placement

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

var stores = []string{"s0", "s1", "s2", "s3"}

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		store := cluster.OneOf("store", stores...)
		harness.Maker(c, "create", store)
		harness.Move(c, "move", store)
		harness.Move(c, "cancel")
		harness.Move(c, "drop")
		harness.Command(c, "cordon", store, harness.Optional(cluster.OneOf("lift", "yes")))
		harness.Command(c, "moving")
		c.Finally("every move ends", func() error {
			moving, err := kit.Ask("a", "moving", nil)
			if err == nil && moving != "0" {
				return fmt.Errorf("%s shards are moving", moving)
			}
			return err
		})
		harness.Invariant(c, "the used room belongs to shards", roomIsAccounted)
	})
}

func roomIsAccounted(s state) error {
	needed := map[string]int{}
	for _, sh := range s.Shards {
		needed[sh.Home]++
		needed[sh.Target]++
		needed[sh.Next]++
	}
	for _, store := range stores {
		if s.Used[store] != needed[store] {
			return fmt.Errorf("%s has room for %d in use, but the shards need %d", store, s.Used[store], needed[store])
		}
	}
	return nil
}
