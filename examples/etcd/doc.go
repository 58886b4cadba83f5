// Package etcd tests three whole etcd servers on simulated machines. It has only tests;
// the README says how to run them.
//
// The search draws the first two of these settings, and -set chooses any of them:
//
//   - load=crowd has five times the writers, and frequent snapshots.
//   - With compaction=off, a watch can see everything twice.
//   - disks=btrfs has the durability of btrfs, on which v3.7.1 may not restart,
//     https://github.com/etcd-io/etcd/issues/22340
//   - With fsync=off, etcd skips fsync, which the harness must notice.
//   - With past=on, transactions read old revisions in v3.5 too, which makes members diverge,
//     https://github.com/etcd-io/etcd/issues/18667
//
// On cluster.Strict disks etcd may not restart, because it never syncs the directory of its database.
//
// In v3.7.5, Snapshot may panic (v3rpc/maintenance.go:136) on a member that has just installed a snapshot. No plain
// test confirms that.
//
// The directory v3.5 has the same harness on v3.5.5. There, -known 'watch|revoked' goes past the common failures. Its
// known bugs are:
//
//   - a revision that decreases, https://github.com/etcd-io/etcd/issues/14685
//   - a missed event, https://github.com/etcd-io/etcd/issues/18089
//   - an early progress notification, https://github.com/etcd-io/etcd/issues/15220
package etcd
