// Package workload provides clients for a cluster together with the checks of their
// histories, after those of Jepsen. A harness supplies the operations of its system as
// functions:
//
//	workload.Set{
//		Add:  func(machine, value string) error { ... },
//		Read: func(machine string) ([]string, error) { ... },
//	}.Attach(c)
//
// The workloads are
//
//   - for data: [Register], [Set], [List], [Counter], [Sessions] and [Convergence];
//   - for transactions: [Transactions] and [Bank];
//   - for messages: [Stream] and [Queue];
//   - for coordination: [Lock], [Election] and [UniqueIDs].
//
// Each picks the machines, makes values that are unique and need no escaping ("v17"), and
// prints every operation to the timeline. Its functions learn from [Session] which client
// calls. A failure lists the operations that contradict each other:
//
//	reads never go back: #9 lacks v2
//	#4 add v2 at a: ok (1.204s to 1.207s)
//	#9 read at c: 1 value (1.311s to 1.312s)
//
// If it is about values that are lost, duplicated or back after their removal, ijongo explain
// follows them through messages and files. A counter, a bank and a lock have no such values.
//
// # Steps
//
// Each operation is also a move (see cluster.Cluster.Move), which the search times at states and
// scenarios can name, as in "do write key=key1 on a". It enters the same history.
//
//	Register     write key=key0, swap key=key0, read key=key0
//	Set          add, remove value=newest (or oldest), read
//	List         append, read
//	Counter      increment, read
//	Bank         transfer from=0 to=1 amount=1, read
//	Queue        enqueue, dequeue
//	Lock         acquire, renew, release
//	Convergence  write
//	Sessions     write, reread (of the session's own key), read
//	Election     ask
//	UniqueIDs    next
//
// [Transactions] and [Stream] describe theirs. The arguments shown are the defaults. A name that the
// harness or an earlier workload has taken gets a number: write2. With [Options.NoReaders] there is
// no read or dequeue.
//
// A step borrows one of the workload's writers or readers, and returns an error if none is free
// within a second. It acts at its machine only, even if that rejects it; a machine outside
// [Options.Machines] stands for any of those. With [Options.OnlySteps] the clients do nothing else.
//
// Clients, steps and final checks all wait for cluster.Cluster.Setup, which is the place to
// connect or to create a table.
//
// # Errors
//
// An operation that returns an error, or exceeds [Options.Timeout], is indeterminate: it
// may take effect at any later time, or never. An error made by [Rejected] says that it
// has no effect. That makes the checks stricter, and the client tries another machine.
// A function must not retry a request that is not idempotent, unless that is under test.
//
// # After the faults
//
// Within the cluster's recovery time some machine has to accept a write, so a harness that
// never reaches its servers fails. Then every machine is read. One that rejects the read
// is skipped, as long as another answers.
//
// Reads are expected to reflect all operations that ended before they began. With
// Eventual set, only the final reads are, and they are repeated until they do.
//
// # Progress
//
// With [Options.Progress], some write and some read has to succeed in every such period in which a
// majority of [Options.Machines] is up and connected. The period begins anew when any fault begins or
// ends, or a machine starts. No fault may touch the majority, other servers, or a link among
// those and the clients. Each machine of the minority has to be down, paused or partitioned from the
// whole majority: a leader that is merely slow, or that only clients cannot reach, need not be replaced.
//
// After half of the period a client tries each machine of the majority, with a timeout of a tenth
// of it. The check "a majority makes progress" fails only for an attempt that began after the end of the
// period. So choose a period well above the system's election timeout, and ten times its latency.
//
// # Not decided
//
// A run is not decided if a check exceeds [Options.Budget], or cannot tell a fault of the system
// from the effect of an indeterminate operation. So is a run without faults in which some kind of
// operation never succeeds, and one in which a check had nothing to compare: no owner was sure to hold a
// [Lock], or only one machine has answered an [Election] or a [Convergence]. Such a run passes, unless
// [Options.MustDecide] is set. ijongo fuzz, replay and status count them, and say what to change. If no
// run at all is decided, their result is inconclusive, with exit code 2.
//
// They also count operations by kind and outcome. In a search without a failure, a kind that never
// succeeds in 20 calls or more is an error of the harness, with exit code 2. A write or read that never does
// fails the checks after the faults instead.
//
// # Limitations
//
// A workload relies on clients that run one at a time, as those of package cluster do.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package workload
