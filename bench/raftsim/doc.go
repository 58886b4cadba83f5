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
// The model lacks ReadOnlyLeaseBased, disk corruption and message encoding. Its nodes differ in no setting but
// AsyncStorageWrites.
//
// # Checks
//
// After every event the harness checks Raft's guarantees (oracle_test.go), and invariants that break long before a
// bug does harm (invariants_test.go). Package figure says how to test that these checks notice planted bugs.
//
// After the last event the faults heal, and the cluster must recover (quiet_test.go, converge_test.go). One
// stall is accepted besides those named there: without StepDownOnRemoval, a demoted leader rejects proposals
// until a transfer to another demoted node times out.
//
// A removed leader can answer a stale read, which removed_test.go confirms and StepDownOnRemoval prevents. Plain go
// test replays docs/found/etcd-raft-removed-leader/schedule if you copy that into testdata/fuzz/FuzzRaft. The file
// witness_test.go explains the other known violations, such as a leader that is elected twice in a term.
//
// # Variables
//
//	RAFT_STEPDOWN=always  StepDownOnRemoval is on in every run
//	RAFT_KNOWN=fail       all known violations fail the run; with the value pass, none does
//	RAFT_INVARIANTS=off   a bug is found only when it does harm
//	RAFT_TORN=on          a crash may separate the entries and the hard state of a Ready, which raft does not tolerate
//	RAFT_FEEDBACK=off     features and covergroups are not evaluated, for random search
//
// # What raft's own tests miss
//
// The simulator has covergroups of the cluster (covergroup_test.go), without the impossible combinations
// (impossible_test.go), and the sidecar cover.ijon for what is visible only inside raft. Measured with that sidecar,
// raft's own tests hit every bin of every point, but miss combinations such as these:
//
//   - A removed leader with learners or an odd number of voters. The stale read needs one remaining voter.
//   - PreVote in a joint configuration.
//   - A leadership transfer with uncommitted entries, or by a removed or demoted leader.
//   - Paused replication to a learner.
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
