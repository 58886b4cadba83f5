// Package kernel is the part of an operating system that a Go program needs,
// simulated: sockets and pipes in memory, and the real files with what would
// differ between two runs taken out. System calls go in, results come out:
//
//	n := kernel.NewNetwork(seed)
//	k := n.Machine("a", netip.MustParseAddr("10.0.0.1"))
//	fd, err := k.Socket(syscall.AF_INET, syscall.SOCK_STREAM)
//	err = k.Connect(fd, kernel.Inet("10.0.0.2:80")) // EINPROGRESS
//	err = k.Wait(fd, kernel.Write)
//
// A packet carries the instant when it arrives, and a goroutine that waits for it
// sleeps until then. Only retransmissions and keep-alive probes have timers. With a
// simulated clock a run is a function of the seed and of what the program does.
//
// A machine may run in another process ([Network.Remote]). The two kernels send
// each other packets, by a function that the process provides ([Network.Wire]).
//
// Programs do not call these functions. Package syscall does, from sources that
// are edited for it: there [Kernel.Call] gets each call of a program as a number
// and six arguments. So package net, and all that stands on it, runs as it is.
//
// # What is sound and what is not
//
// TCP, UDP and unix sockets have the states, errors, options and buffer sizes of Linux,
// which TestSocketsAgainstLinux_Slow checks; socketDifferences there lists what differs on
// purpose. Between processes, packets are lost where a [Fault] says so and datagrams may
// overtake each other. The network is causal: each attempt to send is decided when it is
// made, by the faults in force then. TCP retransmits, and gives up after a quarter of an
// hour, after TCP_USER_TIMEOUT, or when keep-alive probes go unanswered. Acknowledgments are
// never lost, and a connection has a gigabit a second for itself: there is no congestion.
//
// Files are the real ones. Their inode numbers, times, and the order in which a
// directory lists them are the simulation's, and so are pipes, FIFOs and inotify.
// Temporary files are private, so that two processes can use one name.
// TestFilesAgainstLinux compares them with Linux; fileDifferences there lists what
// differs on purpose.
//
// The files of /proc and /sys come from tables (pseudo.go), and resource limits are
// the simulation's (limits.go).
//
// A machine of a cluster has all that it changes in a directory of its own
// ([Kernel.Root]): each name is resolved to a place (place.go), and a real file is
// copied there before it changes (copyup.go). A power cut ([Kernel.PowerCut]) undoes
// what was not synced: writes, sector by sector (survival.go), and names. That holds while
// the machine is down, and after the restart of its process (pagecache.go). An fsync of any file makes earlier names on its
// volume durable, as on ext4 and xfs (sync.go). One that fails may leave data that can be read
// and is not on the disk (unwritten.go).
//
// Such a machine may be sealed (seal.go). It then has the same user, program path and
// working directory on every host.
//
// A child process is real. The simulation stands still while it computes, and so sees
// the same each time if the child does the same; while it sleeps, simulated time
// passes no faster than real time (child.go). It has no sockets and signals only
// its descendants (jail.go), and ends with the program (guard.go).
//
// What cannot be the same in the next run is reported ([Network.Leak]): a child
// that wakes up by itself, unsimulated C, files of /proc without a row, standard input. What the
// simulation does not have fails, and says so ([Network.Refuse]): system calls without
// a row in its table, raw and packet sockets, out-of-band data. Only assembly and
// unsimulated C, which make their own system calls, can reach a real socket.
//
// # Restrictions
//
// The package is compiled into the standard library, below internal/poll, so it
// imports neither os nor fmt.
package kernel
