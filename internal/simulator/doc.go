// Package simulator makes a Go program deterministic: the same seed gives the same run. The program
// needs no change, and the ordinary go command builds it.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// It edits copies of some files of the user's own GOROOT and writes an overlay
// that puts them in place of the originals:
//
//	go test -c -overlay FILE
//
// Without IJONGO_SEED in its environment the binary is an ordinary one. With it the whole process
// is a simulation, from the first init function on: one goroutine runs at a time, and the seed
// decides which goroutine is next, the time, and all random numbers. A sleep takes no time.
//
// This package holds no copy of Go's source. Each edit (edits.go) finds its place by an anchor, a
// text that must occur exactly once. The edits call code in _std, which has the layout of
// GOROOT/src. Start reading at _std/runtime/sim.go.
//
// # What follows from the seed
//
// The seed decides:
//
//   - which goroutine runs next, whenever a goroutine blocks and at some places where it could be
//     preempted
//   - the case that a select takes
//   - time and timers
//   - math/rand, crypto/rand and the seeds of hashes
//   - the addresses of objects, and with them the order of maps whose keys are pointers
//   - when the garbage collector runs, and so when pools are empty, weak pointers are nil and
//     finalizers run
//
// Package kernel handles files, the network and child processes.
//
// The clock starts at IJONGO_DATE. Without it the date is fixed, so that a seed alone identifies a
// run; commands pass [Today] for new runs, and record it with what they find.
//
// The runtime of Go allocates for itself, too: a change that makes it do so when
// the machine is busy moves all objects after it. IJONGO_TRACE has a line for each
// collection with the number of bytes that were allocated so far. Two runs of one
// seed have to agree on it.
//
// With a different release of Go, the same seed gives a run with a different hash. The seed still
// chooses among goroutines in the same way. But packages of the standard library look at the clock
// and allocate at other times, even before main: with Go 1.26 a program that imports crypto/rand is
// 50 ns later than with Go 1.27 when it begins. And keys of hash functions are drawn in another
// order, which changes that of maps.
//
// What does not follow from the seed: code that links to runtime.cputicks, and goroutines that
// wait for each other without blocking for more than three seconds. The report says so where it can.
//
// # C
//
// On amd64, C code runs on simulated threads, whose system calls trap and go to the same kernel
// (_std/runtime/sim_cgo.go). A thread runs until its next system call or call of Go. What C does
// before the first call from Go, in constructors, is real, and so are instructions such as RDTSC.
// A handler of C runs on the simulated thread that has faulted or has raised the signal. For any
// other signal it runs on a real thread, outside the simulation.
//
// # Clusters
//
// The machines of a cluster are processes, each a simulation like that above. So package
// variables, arguments, os.Exit and a crash of the runtime belong to a machine by
// themselves. They share a file in memory, and one of them runs at a time: the one that has
// something to do first, until its clock is 100 µs after that of the next one
// (_std/runtime/sim_cluster.go). No packet takes less than that, so none arrives in the past
// of a machine, and who runs when has no influence.
//
//	machine 0 (harness)      injects faults, starts the others, is told what they say
//	machine 1, machine 2 ... suffer what the plan says
//
// The harness adds each fault to a shared plan 120 µs before its time, so no machine knows the
// future. Programs speak to the simulation by a system call that Linux does not have
// (_std/internal/syscall/cluster.go); package runtime/cluster does it for them. Opcodes, fault
// kinds, shared memory and variables are defined once, in package abi. Machines write typed
// records, which reach package story as wire.Record. On request, the kernel also keeps a journal
// of all bytes that they send and write (kernel/journal.go).
//
// A small cluster can also be in one process, which makes many runs. A machine is then a group
// of goroutines (_std/runtime/sim_group.go) with a kernel of its own (_std/internal/syscall/run.go).
// All have one clock and one scheduler.
//
// # Nodes
//
// A process without a seed can host the nodes of a library (_std/runtime/sim_node.go). Each node is a group
// with a clock of its own, and only their goroutines take turns. System calls, the collector and all
// other goroutines stay real. Package runtime/internal/nodes/goroutines drives them, and decides
// at which locks and channels a goroutine stops (sim_node_point.go).
// A node may mount a disk, and its system calls then go to a kernel of its own, which has files as in a
// cluster, but no sockets, pipes or child processes (_std/internal/syscall/node_call.go). That kernel outlasts
// a kill, so a later power cut can still lose what was not synced (_std/internal/syscall/node_disk.go).
//
// # Requests
//
// The harness of a cluster can give a goroutine a request, which is a number, and the simulator
// follows it from there (_std/runtime/sim_request.go). The request 0 is background work. A goroutine
// has the request of the goroutine that started it, until it takes the request of another one:
//
//   - of the sender, when it receives from a channel, with or without a buffer;
//   - of the goroutine that wakes it, by closing a channel or by a sync.Cond;
//   - of the writer, when it reads from a socket, on any machine. If one read returns the data of
//     several requests, it takes the latest.
//
// So a loop works for each of its messages in turn. Timers and tickers have no request: a goroutine
// that receives from one, is started by time.AfterFunc, or exceeds the deadline of a socket does
// background work. A goroutine keeps its request while it sleeps, is delayed, or waits for a disk,
// a mutex or a WaitGroup.
//
// The simulator does not follow work through shared memory, files, pipes or child processes. If a
// loop takes several items from a queue after one signal, all count for the request of that signal,
// and if it polls the queue at a ticker, for none. A loop that only sleeps keeps its first request.
//
// A token of a semaphore or a pool is no new work (_std/runtime/sim_token.go). A goroutine keeps its request:
//
//   - when it receives a value that the channel's maker has put into the buffer before any other use;
//   - when it receives any value from a chan struct{} that was filled in that way, with two or more;
//   - when it receives a value that was returned: its sender had received from that buffered channel,
//     or had found it empty, and held at most four values;
//   - when it receives from a buffered channel to which it has sent more than it has received;
//   - when it is woken by a close, a sync.Cond or the first value on a channel that it has made, if
//     the call of its request has not returned, and it did not get the request in one of these ways.
//
// These rules can err. A job counts as a token if the maker of its queue adds it before the first receive, or
// if a worker adds it to its own queue early on. A token counts as a job if one goroutine takes it and another
// returns it, unless the second rule applies. Background work, and work that outlasts its call, takes the
// request of the goroutine that wakes it, even at a semaphore.
//
// For each request the simulator notes whether a server has changed a disk or sent data to another
// server, and which timers are pending (abi.Credit). It also finds gaps: a goroutine takes a lock
// that it has released, and has neither taken new work, as in the list above, nor slept in between
// (_std/runtime/sim_gap.go). None of this takes simulated time, allocates or draws a number.
//
// # Locks
//
// In a cluster the simulator knows which goroutine holds each sync.Mutex and sync.RWMutex, and where it
// has taken it (_std/runtime/sim_held.go). It looks for a cycle of waits whenever a goroutine blocks at
// one. A machine tells the harness who waits for whom when such a cycle forms, before a fault ends its
// process, and when it is asked (abi.MailExamined). The harness judges that, as only it knows all faults.
//
// A channel or a WaitGroup has no holder, so the simulator notes a partner: the goroutine that has last used the
// other end, or that was started after a call of Add (_std/runtime/sim_partner.go). It also keeps the stack of
// the latest panic, for a server that recovers and logs only the value (_std/runtime/sim_recover.go).
// For waits that cross machines, it notes the connection that each goroutine has last used (_std/runtime/sim_errand.go).
//
// # Experiments
//
// On request, a machine reports each system call that fails or has an effect outside its process, with a hash
// of its stack (abi.OpCalls). Before a call it asks whether that call is spared a fault: its write then survives
// a power cut, or its disk does not fail (kernel/effect.go). All else that is random is drawn as before, so two
// runs differ in that one thing.
//
// # The race detector
//
// A build with -race reports the races that it would on Linux with one processor. The detector
// sees neither the accesses nor the locks of the simulation, and nothing of the harness of a
// cluster (_std/runtime/sim_race.go).
//
// In a host of nodes it sees only the library, which it tells from ijongo and the harness by the files of the calls
// on the stack. It forgets all accesses before each run (_std/runtime/sim_race_node.go).
//
// # Environment
//
//	IJONGO_SEED=N      a decimal number below 2^64
//	IJONGO_USED=N      set by a simulated process: one that inherits it ignores the seed N
//	IJONGO_DATE=D      when the clock starts: YYYY-MM-DD or RFC 3339; without it 2026-12-17
//	IJONGO_C=real      C code is not simulated
//	IJONGO_WORLD=...   what disturbs the run: delays=1000,switches=500 (see sim_env.go)
//	IJONGO_DISK=...    a folder for the files of the process, and what its disk loses:
//	                   root=DIR,cut=100 (see kernel/diskenv.go)
//	IJONGO_REPORT=F    a file for what happened: disturbances, and how it ended;
//	                   +F: and what machines have sent, and their disks have lost;
//	                   *F: the same, with all bytes of each packet;
//	                   =F: and a journal of the bytes that machines send and write
//	IJONGO_TRACE=F     a file with a line for each turn
//	IJONGO_TEST_SEED=N, IJONGO_TEST_WORLD=...
//	                   in a test binary, replace the seed and the world after the last init
//	                   function, so that runs can be forks of one process (sim_tests.go)
//	IJONGO_MACHINE=0:F the process is the harness of a cluster whose machines share F,
//	                   a sparse file of ClusterSize bytes
package simulator
