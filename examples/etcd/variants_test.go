package etcd

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzCrowd is FuzzEtcd with many clients, while members make a snapshot after every third entry.
func FuzzCrowd(f *testing.F) { cluster.Fuzz(f, crowd) }

func crowd(c *cluster.Cluster) { describe(c, 10, "snapshot-count: 2") }

// FuzzBtrfs is FuzzCrowd on disks on which a name lasts only when its own file or directory was synced.
func FuzzBtrfs(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		crowd(c)
		c.Disks = cluster.Btrfs
	})
}

// FuzzUncompacted is FuzzEtcd without compactions. It tells their bugs from others that look the same.
func FuzzUncompacted(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { describe(c, 2, often).keeps = true })
}

// FuzzUnsafe is FuzzEtcd with a setting of etcd that leaves out every fsync. A power cut
// then loses what was acknowledged.
func FuzzUnsafe(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { describe(c, 2, often, "unsafe-no-fsync: true") })
}
