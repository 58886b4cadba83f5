package tables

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
		harness.Declare(c, Main, "a", "b", "c")
		key, value := cluster.Between("key", 0, 2), cluster.Between("value", 0, 3)
		flag := func(name string) cluster.Arg { return harness.Optional(cluster.OneOf(name, "yes")) }
		harness.Maker(c, "create", flag("indexed"))
		harness.Move(c, "put", key, value, flag("ifAbsent"))
		harness.Move(c, "delete", key, harness.Optional(cluster.Between("ifValue", 0, 3)))
		harness.Move(c, "rename", key, cluster.Between("to", 0, 2), flag("overwrite"))
		harness.Move(c, "get", key)
		harness.Move(c, "find", value)
		harness.Move(c, "addIndex")
		harness.Move(c, "dropIndex")
		harness.Move(c, "drop")
		harness.Invariant(c, "an index matches its rows", indexesMatch)
	})
}

func indexesMatch(tables map[string]table) error {
	for _, name := range slices.Sorted(maps.Keys(tables)) {
		t := tables[name]
		want := map[string][]string{}
		for _, key := range slices.Sorted(maps.Keys(t.Rows)) {
			want[t.Rows[key]] = append(want[t.Rows[key]], key)
		}
		if t.Index != nil && !maps.EqualFunc(t.Index, want, slices.Equal) {
			return fmt.Errorf("%s has the rows %v, but the index %v", name, t.Rows, t.Index)
		}
	}
	return nil
}
