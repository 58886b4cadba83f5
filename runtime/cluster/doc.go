//go:build go1.27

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
// Run it with "ijongo fuzz". The simulation needs an edited copy of Go's standard library, which
// ijongo adds to the build. So plain "go test" skips the harness, and fails if it has saved failures.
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
// # What a machine sees
//
// In the repository, docs/reference/simulator.md describes the simulated machines. This section and the following
// ones have the details.
//
// A program is process 1000, and the later processes of a machine are 1100, 1200 and so on. It sees an idle Linux
// 6.12 with four processors and 8 GiB of memory, but with the host's CPU features. /sys has only the files that
// servers commonly read. The limit of open files is initially 1,048,576. These names are the same on every host:
//
//   - The program is /usr/bin/NAME. The harness and the machines that run a function are /usr/bin/target.test.
//   - The user is ijongo, with user and group 1000, home /tmp and umask 022. This user owns all files.
//   - The variables are HOME, USER, LOGNAME, PWD, a usual PATH, TZ=UTC, and those of [Cluster.Setenv].
//   - The harness's directory is /ijongo/go/src/ and the import path, such as
//     /ijongo/go/src/example.com/kv/harness.
//   - Source files in stacks and runtime.Caller have names such as /ijongo/go/src/example.com/kv/store.go. A
//     machine can open such a file only if it is in the harness's module.
//
// # The network
//
// A packet takes at least 100 µs between machines. Datagrams may be reordered. Each connection has its own gigabit
// per second. TCP retransmits with backoff, even after a kill, and gives up after 15 minutes, TCP_USER_TIMEOUT or
// unanswered keep-alive probes. A reset drops what was not sent.
//
// Congestion, corruption, lost acknowledgments, Nagle's algorithm, TIME_WAIT, SIGPIPE from sockets and IP control
// messages are not modelled.
//
// Raw and packet sockets, out-of-band data, socket filters, UDP_CORK, SO_ZEROCOPY, kernel TLS and passing a socket
// to a child process are refused, with a message.
//
// # Disks
//
// Renames and links across devices fail with EXDEV. Free space shrinks and grows with the files. On a full disk,
// writes succeed only in allocated blocks, including those reserved by fallocate. O_DIRECT demands 512-byte
// alignment.
//
// A power failure can lose what an earlier process has written and not synced. That ends 35 seconds after the end
// of that process, when Linux has written the data back. It also ends when the harness writes a file to the
// machine. What the running process has not synced can be lost at any age.
//
// While a disk fails, writes and syncs return EIO. As on Linux, each open file gets the error only once, and the
// call sync has no result, so it fails silently. Any part of the unsynced data may have reached the disk, and the
// file keeps its length. The pages are marked as clean all the same, and the seed chooses one of two cases:
//
//   - They stay in the cache, as on ext4 and XFS. Reads return the new data, also after a restart of the process,
//     until a power failure loses it. The data becomes durable only if the program writes to its 4096-byte block
//     again and syncs that.
//   - They are dropped, as on ext4 and XFS once they are evicted. Reads return what the disk has: old data, or
//     zeros. With Btrfs they are always dropped.
//
// The sources are the kernel's [Handling errors during writeback], and [Can Applications Recover from fsync
// Failures?] by Rebello et al. (USENIX ATC 2020), with its model of the three file systems, [CuttleFS].
//
// Real disks can do more harm than the simulated ones:
//
//   - Cached pages of a failed sync are evicted only by another failed sync of the file.
//   - The simulator cannot see stores through a mapping, so the next sync of a file that is mapped for writing
//     writes all of its range, including the data of a failed sync.
//   - The journal of the file system never fails: nothing is remounted read-only, and a later sync makes the names
//     durable.
//   - fdatasync and O_SYNC make as much durable as fsync.
//   - Modes, owners, times and extended attributes are durable at once.
//   - Stores to a mapping do not fail on a full disk.
//   - A restart renumbers inodes and forgets reserved space, after which holes stay writable and take no space.
//
// # C code and child processes
//
// Simulated C code has these limits:
//
//   - The simulator switches away from C only at a system call or a callback. A thread that busy-waits without
//     either hangs.
//   - C cannot start a process, or signal or cancel another thread.
//   - A signal handler in C is simulated only for a trap, raise or abort.
//   - Constructors that run before main, the addresses of shared libraries, RDTSC and RDRAND are the host's, and
//     are not reported.
//
// Child processes are confined:
//
//   - They cannot open or inherit sockets, gain privileges, or signal processes other than their descendants. They
//     are killed when the program ends.
//   - A machine's child can write only the machine's files, and cannot change their modes, owners or extended
//     attributes. It reaches them through absolute paths in its arguments and through $TMPDIR, but not through
//     relative paths. A power failure loses none of its writes, nor the program that it runs.
//   - inotify and FIFOs do not see child processes.
//
// # Limitations
//
// The limitations of [github.com/ijongo/ijongo/internal/simulator] apply to each machine. The network loses,
// delays and reorders packets, but never corrupts them. A run in which a machine starts a child
// process may not replay exactly.
//
// Snapshots of a cluster do not work with unsimulated C code, child processes, private memory mappings, OneProcess
// or Linux before 5.3. The search then says so, and replays runs from their start instead.
//
// [Cluster.Ready] and [Cluster.Forbid] see what a machine writes to standard output and standard
// error, including through println, a duplicated descriptor or /dev/stderr. They do not see log
// files or the output of child processes.
//
// The package needs a toolchain of Go 1.27 or later, whatever your go.mod says, and no other module.
//
// [Handling errors during writeback]: https://github.com/torvalds/linux/blob/master/Documentation/filesystems/vfs.rst
// [Can Applications Recover from fsync Failures?]: https://www.usenix.org/conference/atc20/presentation/rebello
// [CuttleFS]: https://github.com/WiscADSL/cuttlefs
package cluster
