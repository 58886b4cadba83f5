//go:build go1.26

// Package cluster tests unmodified servers under faults such as crashes, partitions and disk
// errors. Each server runs on a simulated machine, with its own network, disk and clock. The
// simulation is deterministic, so a failure can be replayed.
//
// A harness is a fuzz function that declares the machines, what the clients do, and the checks that
// must hold:
//
//	func FuzzKV(f *testing.F) {
//		cluster.Fuzz(f, func(c *cluster.Cluster) {
//			for _, name := range []string{"a", "b", "c"} {
//				name := name
//				c.Machine(name, func() { kv.Main(name) })
//			}
//			c.Client(func() { http.Get("http://a:8080/x") })
//			c.Always("one leader a term", func() error { ... })
//			c.Finally("every acknowledged write is there", func() error { ... })
//		})
//	}
//
// Run it with "ijongo fuzz". Plain "go test" skips the harness, because the simulation needs an
// edited copy of Go's standard library, which ijongo adds to the build.
//
// You rarely need to write clients and checks yourself. [github.com/ijongo/ijongo/runtime/workload]
// has them for registers, sets, queues and more, and [github.com/ijongo/ijongo/runtime/calls]
// derives them from the methods of any client.
//
// # Processes
//
// Each machine is a process. It has its own package variables, and a panic or os.Exit ends only
// that machine. A machine runs either a function ([Cluster.Machine]) or a main package with its
// flags ([Cluster.Program]).
//
// The function that you pass to [Fuzz] is called again in the process of each Machine, to find that
// machine's main function. So it must only declare things, and not open files or start goroutines.
//
// Clients and checks run together on a further machine, named "harness". It never crashes, but its
// links to the servers can fail. Clients and checks may share variables without locks, because each
// runs alone until it blocks.
//
// # One process
//
// For small systems, [Cluster.OneProcess] saves time by putting all machines in one process. It has these
// restrictions:
//
//   - Package variables and the state of C code are shared, and survive crashes. Only http.DefaultTransport is per
//     machine, so a server that calls http.HandleFunc needs its own process.
//   - A crash ends goroutines without running deferred calls. An in-memory store that survives crashes may then stay
//     locked, and a correct system fails. So do not annotate or -aim at the methods of such a store.
//   - A goroutine belongs to the machine that started it. So a check can read a server's memory, but cannot use its
//     connections or files.
//   - Program, Setenv, os.Chdir, finalizers and -race do not work, and a Stop is only a kill.
//   - The process is reused if the run without faults repeats exactly in it. A failure counts only if it also happens
//     in a fresh process, and replays exactly only with OneProcess.
//
// # A run
//
// A run is one execution of the cluster. It has three phases:
//
//  1. The machines start.
//  2. Clients work while faults happen. A machine that has crashed starts again with the files that
//     survived.
//  3. The faults end, the clients stop, and the cluster recovers. The checks of [Cluster.Finally]
//     are retried until they hold, or until [Cluster.Recovery] is over.
//
// The recovery begins only when the last fault is completely over: a stopped or upgraded machine
// has exited and started again, and no packet, fsync or goroutine is still delayed.
//
// # Scenarios
//
// A scenario describes a run as text. Each of its steps waits for a time or for an annotated state,
// and then injects a fault or calls an operation ([Cluster.Move]). The scenario also records the
// run's settings ([Cluster.Choose]). A seed decides all that the scenario leaves open, such as
// which goroutine runs next.
//
// The search writes the scenario while the run goes on. Changing a step does not change the run
// before that step, because each step reseeds the cluster and no machine learns of a fault in
// advance. AFL++ mutates bytes instead of text, and ijongo can convert those bytes to a scenario.
//
// # Data races
//
// With "ijongo fuzz -race", a data race on a server fails the run, unless -known matches it. Races
// are grouped by the functions that make the two accesses, not counting the standard library. The
// build needs cgo.
//
// The detector does not watch the clients and their libraries, the simulator, annotations, or a
// server's own calls of package ijon. It misses a race if something happens to order the two
// accesses. A server's own calls of package ijon can do that. As on Linux, so can a write to any
// file descriptor that is followed by a read of any descriptor, and two timers that fire one after
// the other.
//
// # Limitations
//
// The limitations of [github.com/ijongo/ijongo/simulator] apply to each machine. The network loses,
// delays and reorders packets, but never corrupts them. A run in which a machine starts a child
// process may not replay exactly.
//
// [Cluster.Ready] and [Cluster.Forbid] see what a machine writes to standard output and standard
// error, including through println, a duplicated descriptor or /dev/stderr. They do not see log
// files or the output of child processes.
//
// The package needs a toolchain of Go 1.26 or later, whatever your go.mod says, and no other module.
package cluster
