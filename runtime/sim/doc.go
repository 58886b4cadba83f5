//go:build go1.27

// Package sim helps to write a harness for a library that its caller drives, such as a consensus
// state machine. Try [github.com/ijongo/ijongo/runtime/nodes] first, which is built on this package, and has the
// events, faults and checks that most protocols need.
//
// The search gives such a harness an input of bytes. This package decodes the input into a list of
// events, such as "deliver a message" or "restart a node", and provides a network that can lose and
// reorder messages. You write a [Harness] that applies each event to the library and checks the
// result. There is a complete example in examples/small-raft in the repository.
//
// # Inputs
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
// When a byte selects a node, treat it as the node's number, and fall back to the next available
// node. For example, with nodes 1, 3 and 4 up, 2 selects node 3. Do not use the byte as an index
// into the list of live nodes, because adding one early crash to the input would then change the
// meaning of most later events. The same goes for anything else that a byte selects.
//
// A kind of event may declare which of A, B and C select a node or a link ([ijon.Kind] and
// Format.Nodes). The search can then try the same events on different nodes.
//
// # The network
//
// [Network] keeps a queue for each link, an ordered pair of nodes. Messages wait there
// until an event delivers, drops, duplicates or reorders the first one. A partitioned
// link drops new messages but keeps those already queued, so a healed partition
// delivers old messages. A full queue drops new messages, like the bounded buffer of a
// real transport.
//
// The timeline of a failure shows what each event did to the network, unless the harness logs that
// with [ijon.Logf]. A message appears with its String method, or else with its nonzero fields. A
// message that an event takes counts as delivered, unless the name of the event's kind has a word
// such as "lose", "drop" or "crash".
//
// The network numbers its nodes from 0, and so does the timeline by default. A harness with other
// numbers, such as IDs from 1, passes the receiver's number to [ijon.Node] in each event that delivers
// a message, or logs the message. The timeline then uses the harness's numbers. It writes #2 for a
// node 2 whose name in the log it cannot tell.
//
// # Snapshots
//
// Many runs begin with the same events as an earlier run. If the harness is a [Saver], the search
// skips those events by restoring a snapshot: [Player] starts such a run with Load instead of
// Begin.
//
// A snapshot must also include the state outside the nodes: messages in flight
// ([Network.CopyFrom]), what the harness remembers for its checks and its feedback, and memory that
// later runs reuse. To test a Saver, play each input both from the start and from a snapshot, and
// compare everything observable.
//
// A snapshot may still be incomplete, so the search keeps a result only if a replay from the start agrees. Once it has
// replayed 20 runs from snapshots, it stops using snapshots, and reports that, if more than one such replay in twenty
// disagrees, and that rate is over twice the rate of runs without a snapshot.
//
// Pointers that are keys of a map are told apart by when the run first inserted them. If Load copies such a key, call
// [ijon.Moved].
//
// # Determinism
//
// In the builds of the ijongo command, random numbers, map order and the clock follow from the input;
// see docs/reference/determinism.md in the repository. A run must not depend on timers or on the
// scheduling of goroutines. Make the passing of time an event, such as a tick or a time.Sleep.
//
// The network does not copy messages. If the system modifies messages, the harness must copy them
// in Send and Duplicate, or nodes share memory and fail spuriously.
//
// # Restrictions
//
// The package needs only the standard library, because it is compiled with your code.
// It does not allocate during an event once its buffers have grown.
package sim
