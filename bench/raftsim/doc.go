// Package etcdraft fuzzes the real go.etcd.io/raft/v3: FuzzRaft plays a schedule of faults on a simulated
// cluster of RawNodes and checks the guarantees of the protocol after every event. README.md says how to run
// it.
//
// Everything is in test files, which the rewriter leaves alone: edges are counted in raft and not in the
// harness, where they would be noise.
//
// # The model
//
// Three or five nodes run in one goroutine. Each has a RawNode, a MemoryStorage as its disk, and an
// application that keeps a hash chain of its entries.
//
//   - Of a Ready, the snapshot and entries are written, then the hard state; messages are sent, entries
//     applied, and Advance called. A node may leave a Ready for later, so that several inputs share one.
//   - With AsyncStorageWrites, one thread writes and another applies. Events can stall the threads or their
//     responses. A crash loses their pending work.
//   - A crash may precede the write, the sends or the application of a Ready, and may lose a hard state that
//     needs no fsync, unless a later write was synced. A restart reloads the disk and reapplies the log.
//   - The log is compacted only up to a durable snapshot. As in etcd, a peer is sent the applied state. With
//     AsyncStorageWrites, entries stay until raft has been told of their application, or else a campaign
//     would panic with "error scanning unapplied entries".
//   - Each link has its own queue and faults. Messages are copied, because raft modifies them.
//   - A membership change is applied with its entry. The application rejects one that leaves no voter, on
//     which raft would panic. New nodes start empty.
//   - Each node has its own clock, which events advance. Election timeouts come from the seed.
//
// After the last event the faults heal, and the cluster must recover (quiet_test.go, converge_test.go). One
// stall is accepted besides those named there: without StepDownOnRemoval, a demoted leader rejects proposals
// until a transfer to another demoted node times out.
//
// # An input
//
// Every input is valid. It has a little-endian seed of eight bytes, eight bytes of settings
// (settings_test.go), and four bytes for each event: its kind, A, B and C (events_test.go).
//
// A picks a node or a link. A node is picked by its number below 0x80, as the leader of the newest term below
// 0xc0, and otherwise as the leader of the oldest. If the node is down or the link has no message, the next
// one is taken. B is the argument of the kind. The low nibble of C says how the node handles its Ready: 15
// leaves it for later, and 13 and 14 handle only the first.
package etcdraft
