package etcd

import (
	"os"
	"slices"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// short are settings for short logs and compactions in many steps. The first two names are those
// before and since v3.5.15.
var short = []string{"SnapshotCatchUpEntries: 5", "experimental-snapshot-catch-up-entries: 5", "experimental-compaction-batch-limit: 1"}

// readsThePast reports whether transactions read old values. Before v3.7 members differ after that,
// so no search draws it.
func readsThePast(c *cluster.Cluster) bool {
	values := []string{"off", "on"}
	if os.Getenv("PAST") != "" {
		slices.Reverse(values)
	}
	return c.Option("past", values...) == "on"
}
