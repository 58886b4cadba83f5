package etcd

import "github.com/ijongo/ijongo/runtime/cluster"

// short are settings for short logs and compactions in many steps. They had other names in v3.5.
var short = []string{"snapshot-catchup-entries: 5", "compaction-batch-limit: 1"}

// readsThePast reports whether transactions read old values.
func readsThePast(*cluster.Cluster) bool { return true }
