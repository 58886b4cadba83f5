//go:build go1.27

// Package scenario parses and prints scenarios. A harness need not import it. It is for tools that
// read or generate scenario files.
//
// A scenario is the faults and operations of one run of a cluster, as text:
//
//	ijongo scenario 3 for a cluster
//	test FuzzServers
//	seed 4711
//
//	when role becomes Leader, 2nd time: partition it from peers for 1.2s
//	when installs on whoever role = Follower: after 3ms, powercut it for 1s
//	expect "the members agree"
//
// The two lines that begin with "when" are steps. Steps happen in order. Each step waits for a time
// or for an annotated state, and then injects a fault or calls an operation. The language is
// described in docs/reference/scenarios.md in the repository.
//
// A scenario "for nodes" is for a harness of package nodes. Its steps need no cue, and can act on single messages, as
// "deliver a to b" does. Its triggers name only annotations.
//
// This package checks only the syntax. Packages cluster and nodes check the names against a harness and
// play the steps.
//
// # Lines that ijongo writes
//
// These lines let ijongo repeat and judge a run:
//
//	machines a b c      the machines' names
//	cause "powercut"    what the failure has needed
//	fails 17 of 20      how many other seeds have failed
//	run HASH GO IJONGO  a hash of the run, and the versions that have made it
//	digest HASH         a hash of its binaries, variables and lines, if all values are recorded
//
// Only a cluster has these:
//
//   - "clients near steps": the clients of ready-made workloads work when a step acts or a fault ends, and little
//     in between. That saves CPU time, but a trigger that needs many operations may not come. A Lock with Renew and
//     a Stream with AtMostOnce keep their pace.
//   - "routing sticky": after rejections, these clients mostly stay with the server that has answered.
//   - "outages quiet": clients begin no operation during an outage, except for steps and Progress.
//   - "watch all": machines report every state, which is needed to repeat a run of the search exactly.
//
// Only nodes have these:
//
//   - "saw MsgApp wal": all kinds of message and all files, so that a replay recognizes a renaming.
//   - "work 5ms": the longest time of a sync or a restart. Below a millisecond, no other event comes meanwhile.
//     Without the line, work takes no time at all, time.Sleep without goroutines moves only time.Now, and the
//     defaults of Latency and Recovery are a twentieth and 100 times Timeout.
//   - "preempt 25%": at that share of locks and channels, other goroutines run first. Due messages then arrive
//     together. "preempt 25% everywhere" adds the other statements that a trigger can name.
//
// A file that ijongo saves begins with a comment that announces the comment "# end". [Parse] refuses a text that has the
// first without the second, because it is cut off.
//
// # Recorded effects
//
// In the line "ready", a cluster is ready when Setup is done and the servers have printed the text of
// Cluster.Ready. Without that call, it is ready when they all listen or one has answered.
//
// A step can record these effects:
//
//   - "followed work": an operation had succeeded. For nodes, something had been decided or answered.
//   - "was ready": the machine was ready, and no server was starting. For nodes, the node was running, and worked
//     on the request without rejecting it.
//   - "was felt": the fault met a packet or a disk call. For nodes, it met a message.
//   - "succeeded": the call returned no error. For nodes, the request was answered.
//   - "met MsgApp", only for nodes: the step met this kind of message, or this file. Messages ahead of that kind
//     arrive first.
//
// A request that got an error in the failing run says so: "was rejected" for nodes, and "got an error" for a cluster.
// That is no effect, and a replay does not ask for it.
//
// A cluster's step waits up to two minutes for the first two effects, unless it acts right at its trigger. A fault
// also waits for a call that succeeded.
//
// # Triggers
//
// A machine that reaches a trigger is frozen at that statement for about 220 µs, until the fault is in force on all
// machines. A shrunk scenario of nodes has only triggers that come, and its run lasts no longer than the
// original's.
//
// # System calls and packets
//
// In a trigger such as "syscall fsync in wal.sync from kv.save call 2", any caller may be left out. "call 2" means
// the second call of wal.sync in kv.save. An indirect call is named by its line instead: "line +7" is seven lines
// below the function's first line.
//
// In "only 3rd packet", a packet is a datagram, a request for a connection, a write to a stream of up to 64 KiB, or
// a message of Cluster.Carry. Each link counts its packets from when the step acts. The count of sockets begins
// again if the sender restarts.
//
// The package needs a toolchain of Go 1.27 or later, whatever your go.mod says, and no other module.
package scenario
