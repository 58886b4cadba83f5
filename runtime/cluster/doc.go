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
// one more process, on a machine of which only the links fail. They may share variables. One
// of them runs at a time, until it waits for something, so they need no locks.
//
// With [Cluster.OneProcess] all of that is in one process, which makes run after run.
//
// # A run
//
// All machines start. Clients work, and faults happen, as the input says. A machine that
// died starts again, with the files that it had. Then everything heals, clients stop,
// and the cluster recovers until the checks of Finally hold. The recovery begins when the last
// fault is really over: a stopped or upgraded machine has exited and started again, and no
// packet, fsync or goroutine is delayed any more.
//
// # The input
//
// A run plays a scenario (package scenario): steps that wait for a time or a protocol state,
// and inject a fault or call an operation ([Cluster.Move]). It also has the settings that the
// function has asked for ([Cluster.Choose]). The search writes the scenario while the run goes on.
// The inputs of AFL++ are schedules of bytes, which convert to scenarios. Each step reseeds the cluster,
// and no machine knows of a fault before its time. So a change late in an input leaves the run
// before it as it was.
//
// # Data races
//
// With ijongo fuzz -race, a run fails for the first data race on a server that is not known. Its
// key names the functions of the two accesses, outside the standard library. The detector sees
// nothing of the clients' process, client libraries included, nor of the simulator and of
// annotations. Calls of package ijon that a server makes by hand are no races either, but may
// order its accesses and so hide one. As on Linux, so may a write to any descriptor that a read of
// any follows, and a timer that fires before another. The build needs cgo.
//
// # What is sound and what is not
//
// What package simulator says of a simulated process goes for each machine. The
// network loses, delays and reorders, and never corrupts. A run in which a machine
// starts a process may not come again. Only writes to descriptors 1 and 2 are
// searched and bounded as a machine's output: not those of the builtin println, or to a
// duplicate or an opened /dev/stderr.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package cluster
