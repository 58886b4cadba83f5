//go:build go1.27

// Package workload provides ready-made clients and checks for a cluster, modelled on Jepsen's
// workloads. You supply functions that perform the operations of your system. The workload calls
// them during faults, records the results in a history, and checks that history:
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
// A workload picks the machine for each operation, makes values that are unique and need no
// escaping ("v17"), and prints every operation to the timeline. Your functions can call [Session]
// to learn which client is calling. A failure lists the operations that contradict each other:
//
//	reads never go back: #9 lacks v2
//	#4 add v2 at a: ok (1.204s to 1.207s)
//	#9 read at c: 1 value (1.311s to 1.312s)
//
// If a value is lost, duplicated or back after its removal, "ijongo explain" traces it through
// messages and files. That does not apply to Counter, Bank and Lock, which write no unique values.
//
// # Steps
//
// The search can also call each operation at a moment of its choice, such as when a server reaches
// an annotated state. Such a call is a step of the scenario, as in "do write key=key1 on a", and
// enters the same history. These are the steps:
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
// [Transactions] and [Stream] describe their own steps. The arguments shown are the defaults. A
// name that the harness or an earlier workload has taken gets a number: write2. With
// [Options.NoReaders] there is no read or dequeue.
//
// A step borrows one of the workload's writers or readers, and returns an error if none is free
// within a second. The step goes only to the machine that it names, even if that machine rejects
// it. If that machine is not in [Options.Machines], the workload picks a machine that is. With
// [Options.OnlySteps] the clients perform only steps.
//
// Clients, steps and final checks all wait for cluster.Cluster.Setup, which is the place to
// connect or to create a table.
//
// # Errors
//
// An operation that returns an error, or exceeds [Options.Timeout], is indeterminate: it may take
// effect at any later time, or never. If you know that the operation had no effect, for example
// because the server answered "not the leader", wrap the error with [Rejected]. That makes the
// checks stricter, and the client tries another machine.
//
// Do not retry a request that is not idempotent, unless the retries are what you test. The request
// could take effect twice, and the checks would blame the system.
//
// # After the faults
//
// Within the cluster's recovery time every machine is read. A machine that rejects the read is
// skipped, as long as some machine answers, and the error is not a refused connection. Then some
// machine has to accept a write, so a harness that never reaches its servers fails. Most workloads
// read once more after that write.
//
// The first reads of all workloads come before the write of any, because a write may repair a
// replica that would never have caught up by itself. Since [Options.Progress] goes on writing, it
// adds the setting "workload-progress", by which the search turns it off in some runs.
//
// After all final checks, each key, partition and account that has accepted a write has to accept
// another. If the run has shown that several machines accept writes side by side, that holds through
// each of them, unless it returns [Rejected]. Swaps and removals may have conditions, and are left out.
//
// By default, a read must reflect all operations that ended before it began. If the workload's
// field Eventual is set, that applies only to the final reads, which are retried until they have
// caught up.
//
// # Progress
//
// [Options.Progress] checks that the system stays available while a minority of its machines is
// out. For example, with a period of 10 seconds, some write and some read have to succeed in any 10
// seconds in which all of this holds:
//
//   - A majority of [Options.Machines] is up and connected.
//   - No fault begins or ends, and no machine starts.
//   - No fault affects the majority, the servers outside Options.Machines, or the links among these
//     machines and the clients.
//   - Each machine of the minority is down, paused or partitioned from the whole majority. This is
//     required because a system need not replace a leader that is merely slow, or that only clients
//     cannot reach.
//
// After half of the period a client tries each machine of the majority, with a timeout of a tenth
// of the period. The check "a majority makes progress" fails only for an attempt that began after
// the end of the period. So choose a period well above the system's election timeout, and ten times
// its latency.
//
// # Not decided
//
// Sometimes a check cannot tell whether the system was correct. The run is then "not decided". That
// happens in these cases:
//
//   - The check exceeds [Options.Budget].
//   - An indeterminate operation could explain what looks like a bug.
//   - The run has no faults, and yet some kind of operation never succeeds.
//   - The check has nothing to compare: no owner was sure to hold a [Lock], or only one machine has
//     answered in an [Election] or a [Convergence].
//
// Such a run passes, unless [Options.MustDecide] is set. The commands fuzz, replay and status count
// these runs, and say what to change. If no run at all is decided, the result is inconclusive, with
// exit code 2.
//
// The commands also count operations by kind and outcome. If a search finds no failure, but some
// kind of operation was called at least 20 times and never succeeded, it reports an error in the
// harness, with exit code 2. If writes or reads never succeed, the final checks fail instead.
//
// # Limitations
//
// A workload relies on its clients running one at a time, which package cluster ensures.
//
// The package needs a toolchain of Go 1.27 or later, whatever your go.mod says, and no other module.
package workload
