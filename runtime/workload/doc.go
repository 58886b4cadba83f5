// Package workload provides clients for a cluster together with the checks of their
// histories, after those of Jepsen. A harness supplies the operations of its system as
// functions:
//
//	workload.Set{
//		Add:  func(machine, value string) error { ... },
//		Read: func(machine string) ([]string, error) { ... },
//	}.Attach(c)
//
// The workloads are [Register], [Set], [List], [Counter], [Bank], [Queue], [Lock] and
// [Convergence]. Each picks the machines, makes values that are unique and need no
// escaping ("v17"), and prints every operation to the timeline. A failure lists the
// operations that contradict each other:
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
//	Lock         acquire, release
//	Convergence  write
//
// The arguments shown are the defaults. A name that the harness or an earlier workload has taken
// gets a number: write2. With [Options.NoReaders] there is no read or dequeue.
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
// # Not decided
//
// A check that exceeds [Options.Budget], or cannot tell a fault of the system from the
// effect of an indeterminate operation, prints "not decided" and why. The run passes,
// unless [Options.MustDecide] is set.
//
// # Limitations
//
// Operations are on single objects, but for a bank's transfers; there is no check of
// general transactions. A workload relies on clients that run one at a time, as those
// of package cluster do.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package workload
