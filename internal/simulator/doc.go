// Package simulator makes a Go program deterministic: the same seed gives the same run. The program needs no change,
// and the ordinary go command builds it. The ijongo command uses this package; a harness does not.
//
// [Prepare] edits copies of some files of the user's own GOROOT, and writes an overlay that puts the copies in place
// of the originals:
//
//	go test -c -overlay FILE
//
// Without IJONGO_SEED in its environment, the binary is an ordinary one. With it, the whole process is a simulation
// from the first init function on. One goroutine runs at a time, and a sleep takes no real time.
//
// This package holds no copy of Go's source. Each edit in edits.go finds its place by an anchor, a text that must
// occur exactly once. The edits call code in _std, which has the layout of GOROOT/src. Package kernel handles files,
// the network and child processes. Start reading at _std/runtime/sim.go. Below, a name such as sim_cgo.go is that of
// a file in _std/runtime.
//
// # What the seed decides
//
//   - which goroutine runs next, whenever a goroutine blocks and at some places where it could be preempted
//   - the case that a select takes
//   - time and timers
//   - math/rand, crypto/rand and the seeds of hashes
//   - the addresses of objects, and with them the order of maps whose keys are pointers
//   - when the garbage collector runs, and so when pools are empty, weak pointers are nil and finalizers run
//
// The clock starts at IJONGO_DATE. Without that variable the date is fixed, so a seed alone identifies a run.
// Commands pass [Today] for new runs, and record the date with what they find.
//
// Go's runtime also allocates for itself. If a change makes it do so only when the host is busy, all later objects
// get other addresses. To find such a change, compare the IJONGO_TRACE of two runs of one seed. It has a line for each
// collection, with the number of bytes allocated so far, and the numbers must agree.
//
// The seed does not decide two things, and the report says so where it can:
//
//   - what code does that links to runtime.cputicks
//   - what goroutines do that wait for each other, without blocking, for more than three seconds
//
// With another release of Go, a seed chooses among goroutines in the same way, but its run has another hash. One
// reason is that the standard library reads the clock and allocates at other times, even before main. Another is that
// the keys of hash functions are drawn in another order, which changes the order of maps.
//
// # C
//
// On amd64, C code runs on simulated threads, whose system calls trap and go to the same kernel (sim_cgo.go). A thread
// runs until its next system call or call of Go. A signal handler in C runs on the simulated thread that has faulted
// or has raised the signal. Three things stay outside the simulation:
//
//   - what C does before the first call from Go, in constructors
//   - instructions such as RDTSC
//   - the handlers of all other signals, which run on a real thread
//
// # Clusters
//
// Each machine of a cluster is a simulated process. So it has its own package variables and arguments, and os.Exit or
// a crash of the runtime ends only that machine.
//
//	machine 0 (harness)      injects faults, starts the others, and receives their reports
//	machine 1, machine 2 ... suffer the faults of a shared plan
//
// The machines share a file in memory, and one of them runs at a time (sim_cluster.go). The machine that has the
// earliest work runs, until its clock is 100 µs ahead of the next machine's. No packet takes less than 100 µs. So no
// packet arrives in the past of a machine, and the order in which machines run has no influence. The harness adds
// each fault to the plan 120 µs before it is due, so no machine knows the future.
//
// A program calls the simulator by a system call that Linux does not have (_std/internal/syscall/cluster.go).
// Package runtime/cluster makes these calls for a harness. Package abi defines the calls, the kinds of fault, the
// shared memory and the environment variables. Machines write typed records, which reach package story as
// wire.Record. If asked, the kernel also keeps a journal of all bytes that they send and write (kernel/journal.go).
//
// A small cluster can also be in one process, which then makes many runs. Each machine is a group of goroutines
// (sim_group.go) with a kernel of its own (_std/internal/syscall/run.go). All share one clock and one scheduler.
//
// # Nodes
//
// A process without a seed can host the nodes of a library (sim_node.go). Each node is a group of goroutines with a
// clock of its own, and only these goroutines take turns. System calls, the collector and all other goroutines stay
// real. Package runtime/internal/nodes/goroutines drives the nodes, and decides at which points a
// goroutine stops (sim_node_point.go).
//
// A node may mount a disk. Its system calls then go to a kernel of its own, which has files as in a cluster, but no
// sockets, pipes or child processes (_std/internal/syscall/node_call.go). That kernel outlasts a kill, so a later
// power cut can still lose what was not synced (_std/internal/syscall/node_disk.go).
//
// # Requests
//
// The simulator tracks for which request of a client each goroutine works (sim_request.go). A request is a number,
// and 0 means background work. The harness of a cluster gives the number to one goroutine, from which it spreads:
//
//	when a goroutine                              it works for the request of
//	starts                                        the goroutine that started it
//	receives from a channel, buffered or not      the sender
//	is woken by a close or by a sync.Cond         the goroutine that woke it
//	reads from a socket, on any machine           the writer; the latest, if it reads data of several requests
//	receives from a timer or a ticker             nobody: it does background work
//	is started by time.AfterFunc                  nobody
//	exceeds the deadline of a socket              nobody
//
// So a loop that receives messages works for the request of each in turn. A goroutine keeps its request while it
// sleeps, is delayed, or waits for a disk, a mutex or a WaitGroup.
//
// Requests do not spread through shared memory, files, pipes or child processes. For example, if a loop takes several
// items from a queue after one signal, all count for the request of that signal. If it polls the queue at a ticker,
// they count for none. A loop that only sleeps keeps its first request.
//
// For each request the simulator notes whether a server has changed a disk or sent data to another server, and which
// timers are pending (abi.Credit). It also finds gaps (sim_gap.go). A gap is where a goroutine releases a lock and
// takes it again, and in between has neither slept nor taken new work as in the table. None of this takes simulated
// time, allocates or draws a random number.
//
// # Semaphores and pools
//
// A channel may hold the tokens of a semaphore or the objects of a pool. To receive a token is not to receive new work,
// so the receiver should keep its request. The simulator has to guess which values are tokens (sim_token.go).
// A goroutine keeps its request in these cases:
//
//  1. Filled in advance: it receives a value that the channel's maker put into the buffer before any other use.
//  2. Counting semaphore: it receives from a chan struct{} that was filled in advance with two or more values.
//  3. Given back: it receives a value whose sender had used that buffered channel as a pool. That is, the sender had
//     received from the channel or found it empty, and held at most four values.
//  4. Its own token: it receives from a buffered channel to which it has sent more than it has received.
//  5. Waiting for its turn: it is woken by a close, by a sync.Cond, or by the first value on a channel that it has
//     made. This holds only until the client's call returns, and only if the goroutine did not get its request by
//     being woken in one of these ways.
//
// The guess is wrong in these cases:
//
//   - A job counts as a token if the maker of its queue adds it before the first receive, or if a worker adds it to
//     its own queue early on.
//   - A token counts as a job if one goroutine takes it and another gives it back, except in case 2.
//   - Background work, and work that goes on after the client's call has returned, takes the request of the goroutine
//     that wakes it, even at a semaphore.
//
// # Locks
//
// In a cluster the simulator knows which goroutine holds each sync.Mutex and sync.RWMutex, and where it took the lock
// (sim_held.go). Whenever a goroutine blocks at one, the simulator looks for a cycle of waits. A machine tells the
// harness who waits for whom (abi.MailExamined) when such a cycle forms, before a fault ends its process, and when the
// harness asks. The harness decides whether that is a deadlock, because only it knows all faults.
//
// The simulator keeps three more notes for such reports:
//
//   - A channel or a WaitGroup has no holder, so it notes a partner: the goroutine that last used the other end, or
//     that was started after a call of Add (sim_partner.go). A deadlock through a channel is found by that note, so no
//     address decides which notes are kept (sim_chanusers.go).
//   - It notes the connection that each goroutine last used, for waits that cross machines (sim_errand.go).
//   - It keeps the stack of the latest panic, for a server that recovers and logs only the value (sim_recover.go).
//
// # Experiments
//
// An experiment repeats a run with one system call spared from a fault. If asked, a machine reports each system call
// that fails or has an effect outside its process, with a hash of its stack (abi.OpCalls). Before each call it asks
// whether to spare it. A spared write survives a power cut, or its disk does not fail (kernel/effect.go). All else
// that is random is drawn as before, so the two runs differ in that one thing.
//
// # The race detector
//
// A build with -race reports the races that it would report on Linux with one processor. The detector sees neither
// the accesses nor the locks of the simulator, and nothing of the harness of a cluster (sim_race.go).
//
// In a process that hosts nodes, the detector sees only the library under test. It tells the library from ijongo and
// the harness by the file names on the stack, and it forgets all accesses before each run (sim_race_node.go).
//
// # System calls
//
// Any call that is not listed here fails, with a message that names it and its caller. The list is generated from
// the rows of package kernel.
//
//   - Simulated: accept accept4 access bind chdir chmod chown clock_getres clock_gettime clock_nanosleep close
//     connect copy_file_range creat dup dup2 dup3 epoll_create epoll_create1 epoll_ctl epoll_pwait epoll_wait
//     eventfd2 faccessat faccessat2 fallocate fchdir fchmod fchmodat fchmodat2 fchown fchownat fcntl fdatasync
//     flistxattr flock fremovexattr fsetxattr fstat fstatfs fsync ftruncate futex futimesat get_mempolicy getcpu
//     getcwd getdents getdents64 getegid geteuid getgid getgroups getpeername getpgid getpgrp getpid getppid
//     getpriority getrandom getresgid getresuid getrlimit getrusage getsid getsockname getsockopt gettid
//     gettimeofday getuid getxattr inotify_add_watch inotify_init inotify_init1 inotify_rm_watch ioctl kill lchown
//     lgetxattr link linkat listen listxattr llistxattr lremovexattr lseek lsetxattr lstat membarrier memfd_create
//     mkdir mkdirat mknod mknodat mmap mprotect mremap msync munmap nanosleep newfstatat open openat pidfd_open
//     pipe pipe2 poll ppoll prctl pread64 preadv preadv2 prlimit64 pselect6 pwrite64 pwritev pwritev2 read readlink
//     readlinkat readv recvfrom recvmmsg recvmsg removexattr rename renameat renameat2 rmdir sched_getaffinity
//     sched_getparam sched_getscheduler sched_setaffinity sched_setscheduler select sendfile sendmmsg sendmsg
//     sendto setpgid setpriority setrlimit setsid setsockopt setxattr shutdown socket socketpair splice stat statfs
//     statx symlink symlinkat sync syncfs sysinfo tgkill time times tkill truncate uname unlink unlinkat utime
//     utimensat utimes wait4 waitid write writev
//   - Passed to Linux, as harmless: exit_group fadvise64 fgetxattr madvise mincore mlock mlock2 mlockall munlock
//     munlockall readahead rt_sigaction rt_sigprocmask sched_get_priority_max sched_get_priority_min sched_yield
//     sigaltstack sync_file_range umask
//
// To add a system call, give it a row in kernel/rows_*.go and run that package's tests with -update. A call that
// takes a path also goes into sealed_test.go, and into the random sequences of fileoracle_calls_test.go.
//
// # A new release of Go
//
// Run "IJONGO_SLOW=1 go test ./internal/simulator" with it, and update the edits that no longer match (edit.go).
// With -toolchains 'go1.27.0 go1.27.3' the tests also use those releases. Review new reads of the clock, record
// them with -run TestReads -reads, and raise [NewestGo]. Until then users get a warning.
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
//	                   a sparse file of abi.SharedSize bytes
package simulator
