// Package etcd tests three whole etcd servers on simulated machines. It has only tests;
// the README says how to run them.
//
// The directory v3.5 has the same harness on v3.5.5. There, -known 'watch|revoked' goes past the common failures. Its
// known bugs are:
//
//   - a revision that decreases, https://github.com/etcd-io/etcd/issues/14685
//   - a missed event, https://github.com/etcd-io/etcd/issues/18089
//   - an early progress notification, https://github.com/etcd-io/etcd/issues/15220
package etcd
