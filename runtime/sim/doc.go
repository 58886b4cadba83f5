// Package sim supports deterministic harnesses for libraries that are driven step by
// step, such as consensus state machines. It decodes fuzz inputs into schedules of
// events and provides a faulty message network. The harness supplies the system under
// test and its oracles; see [Harness]. For servers that use real sockets, files and
// timers, use package cluster.
//
// # Schedules
//
// An input is a header followed by one fixed-width record per event:
//
//	bytes 0..7   seed of all random draws, little-endian
//	bytes 8..    configuration, Format.Config bytes
//	then, for each event, four bytes:
//	  byte 0     kind, modulo the number of kinds
//	  bytes 1..3 A, B and C, interpreted by the kind
//
// Every input is valid: missing header bytes are zero, and a trailing partial record
// is ignored. There are no counts or lengths, so changing a byte never shifts later
// events.
//
// A byte that selects one of several things should select by number, falling back to
// the next one available: with nodes 1, 3 and 4 up, 2 selects node 3. A change early
// in the schedule then leaves most later choices intact, unlike an index into the list
// of live nodes. A kind may declare which of A, B and C select a node or a link
// ([ijon.Kind] and Format.Nodes), which lets the engine retarget part of a schedule to
// other nodes.
//
// # The network
//
// [Network] keeps a queue for each link, an ordered pair of nodes. Messages wait there
// until an event delivers, drops, duplicates or reorders the first one. A partitioned
// link drops new messages but keeps those already queued, so a healed partition
// delivers old messages. A full queue drops new messages, like the bounded buffer of a
// real transport.
//
// # Snapshots
//
// If the harness is a [Saver], the search restores a snapshot instead of replaying a
// prefix: [Player] starts such a run with Load instead of Begin. A snapshot must
// include the state outside the nodes: messages in flight ([Network.CopyFrom]), what
// oracles and features remember, and memory that later runs reuse. To test it, play
// schedules both whole and from a snapshot, and compare everything observable.
//
// # Determinism
//
// A run is deterministic if the harness is: it must not depend on map order, real time
// or goroutine scheduling. There is no clock; time passes through events. Messages are
// not copied. If the system modifies messages, the harness must copy them in Send and
// Duplicate, or nodes share memory and fail spuriously.
//
// # Restrictions
//
// The package is compiled into targets, so it uses Go 1.17 syntax and only the
// standard library. It does not allocate during an event once its buffers have grown.
package sim
