// Package cluster fuzzes whole clusters of servers that know nothing of it. Each
// machine is a process of its own with a simulated network, disk and clock, and a run
// is a function of its input: which machines die, when, and who wins each race.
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
// Run it with ijongo fuzz, which builds it with an edited copy of Go's standard
// library (package simulator). Plain go test skips it.
//
// # One function, many processes
//
// The function is called in each process, to say what there is. In that of machine a
// only main of a runs then, as main does in a program: it has package variables of
// its own, and a panic or os.Exit ends this machine alone. A machine can also run a program
// of its own, with flags ([Cluster.Program]). Clients and checks run in
// one more process, on a machine that no fault touches. They may share variables. One
// of them runs at a time, until it waits for something, so they need no locks.
//
// With [Cluster.OneProcess] all of that is in one process, which makes run after run (reuse.go).
//
// # A run
//
// All machines start. Clients work, and faults happen, as the input says. A machine that
// died starts again, with the files that it had. Then everything heals, clients stop,
// and the cluster recovers until the checks of Finally hold.
//
// # The input
//
// A run plays a scenario (package scenario): steps that wait for a time or a protocol state,
// and inject a fault. Random schedules are bytes, which convert to scenarios
// (internal/schedule). The steered search writes its scenario while the run goes on. Each step reseeds
// the cluster, and no machine knows of a fault before its time. So a change late in an input
// leaves the run before it as it was.
//
//	compile.go    looks up a scenario's names; the result is a script
//	steps.go      takes its steps, in the harness
//	visits.go     reports protocol states, on each machine
//	states.go     follows them, in the harness
//	lifecycle.go  starts machines again
//	live.go       pauses a run, so that its script can be rewritten on the desk (desk.go)
//	steer.go      gives the states to the steered search; pilot.go makes its runs
//	snapshot.go   freezes a paused run and branches from it; shelf.go keeps snapshots
//	shortcut.go   continues a scenario from the snapshot of its longest known prefix
//	files.go      puts files on their disks
//	lines.go      follows the lines that make them ready, or are forbidden
//	lastwords.go  finds the message that says why one has exited
//	records.go    reads what the run has written
//
// # What is sound and what is not
//
// What package simulator says of a simulated process goes for each machine. The
// network loses, delays and reorders, and never corrupts. A run in which a machine
// uses C, or starts a process, may not come again. Only writes to descriptors 1 and 2 are
// searched and bounded as a machine's output: not those of the builtin println, or to a
// duplicate or an opened /dev/stderr.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package cluster
