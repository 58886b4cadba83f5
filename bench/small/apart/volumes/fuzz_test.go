package volumes

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a")
		slot := cluster.Between("slot", 0, slots-1)
		harness.Maker(c, "create", harness.Optional(cluster.OneOf("from", "n0", "n1", "n2")))
		harness.Move(c, "write", slot, cluster.Between("value", 0, 3))
		harness.Move(c, "read", slot, harness.Optional(cluster.OneOf("saved", "yes")))
		harness.Move(c, "discard", slot)
		harness.Move(c, "save")
		harness.Move(c, "rollback")
		harness.Move(c, "undo")
		harness.Move(c, "drop")
		harness.Command(c, "collect")
		harness.Invariant(c, "the blocks of a volume exist", blocksExist)
	})
}

func blocksExist(s state) error {
	for _, name := range slices.Sorted(maps.Keys(s.Volumes)) {
		v := s.Volumes[name]
		for _, id := range slices.Concat(v.Current, v.Saved, v.Undo) {
			if _, exists := s.Blocks[id]; id != 0 && !exists {
				return fmt.Errorf("%s is %+v, but block %d is gone", name, *v, id)
			}
		}
	}
	return nil
}
