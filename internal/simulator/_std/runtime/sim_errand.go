package runtime

import (
	simabi "internal/runtime"
	"unsafe"
)

// Errands let a report follow a wait through a connection. They decide no verdict. A goroutine may be stuck while
// thousands of others come and go, so the table has an entry for each g, and not for each number.
var simErrands [1 << 11]simErrand

// A simErrand is what a goroutine has last done that may make it wait for another machine, or others wait for it.
type simErrand struct {
	gp         guintptr
	number     uint32 // the number of gp
	waits      uint32 // the waits that it has begun since its write
	receivedOn simChanRef
	added      simTicket // its latest Add, unless it has called Done since

	reads, wrote simConnection
	accepts      uint16 // the port of its listener
}

// A simConnection is a connection of package kernel.
type simConnection struct {
	id            uint64
	machine, port uint16
}

// simErrandOf returns the entry for gp. In a full part of the table it takes that of another goroutine.
func simErrandOf(gp *g) (e *simErrand) {
	const probes = 16
	first := uintptr(unsafe.Pointer(gp)) / unsafe.Sizeof(g{})
	for i := range uintptr(probes) {
		e = &simErrands[(first+i*i)%uintptr(len(simErrands))]
		if e.gp == 0 || e.gp.ptr() == gp {
			break
		}
	}
	if e.gp.ptr() != gp || e.number != gp.sim {
		*e = simErrand{number: gp.sim}
		e.gp.set(gp)
	}
	return e
}

// simWriterStarters start a goroutine that writes the requests which others send to it on a channel.
var simWriterStarters = [...]string{"net/http.(*Transport).dialConn", "google.golang.org/grpc/internal/transport."}

// simUsesSocket is called by the kernel after a system call of a server on a socket. The goroutine has found no
// data to read, has written a request, has accepted at a port, or has done none of these.
//
//go:linkname simUsesSocket
func simUsesSocket(reads, wrote simConnection, accepts uint16) {
	gp := getg()
	e := simErrandOf(gp)
	e.reads, e.wrote, e.waits = reads, wrote, 0
	if accepts != 0 {
		e.accepts = accepts
	}
	u := e.receivedOn.users()
	if wrote.id != 0 && u != nil && u.sender.goid() != 0 && simIsIn(gp.gopc, simWriterStarters[:]...) {
		caller := simErrandOf(u.sender.gp.ptr())
		caller.wrote, caller.waits = wrote, 1 // it may be in its wait already
	}
}

// simNoteAdd notes a call of Add. Those of the resolver would hide the program's own.
func simNoteAdd(gp *g, t *simTicket) {
	if !simIsIn(t.pcs[0], "net.", "internal/singleflight.") {
		simErrandOf(gp).added = *t
	}
}

// simPrintAdders prints the living goroutines that have added to a WaitGroup.
func simPrintAdders(semaphore uintptr) {
	for i := range simErrands {
		if e := &simErrands[i]; e.added.semaphore == semaphore && e.gp.ptr().sim == e.number {
			simPrintCalls("adder", e.gp.ptr().goid, simabi.RoleAdded, e.added.pcs[:])
		}
	}
}

// simDescribeErrands writes the lines on the connections of the caller's machine, and returns their size. A request
// may end up at any waiter for a lock, so it adds those that simFindWaiters has left out.
//
//go:linkname simDescribeErrands
func simDescribeErrands(text []byte, served func(*simClient) (connection uint64, answered bool)) (size int) {
	group := getg().simGroup
	forEachGRace(func(gp *g) {
		if gp.simGroup != group || gp.sim == 0 || gp.simKeeps {
			return
		}
		connection, answered := served(&gp.simClient)
		systemstack(func() {
			g0 := getg()
			g0.writebuf = text[:size:len(text)]
			if connection != 0 {
				print("serves ", gp.goid, " ", connection, " ", bool2int(gp.simClient.reader), " ", bool2int(answered), "\n")
			}
			simPrintErrand(gp, simErrandOf(gp))
			size, g0.writebuf = len(g0.writebuf), nil
		})
	})
	return size
}

func simPrintErrand(gp *g, e *simErrand) {
	if c := e.reads; c.id != 0 && gp.simWorker.inKernel > 0 {
		print("reads ", gp.goid, " ", c.id, " ", c.machine, " ", c.port, "\n")
		if c.port != 0 {
			print("blocked ", gp.goid, " ", *simWaitsSince(gp), " false\n")
		}
	}
	if c := e.wrote; c.id != 0 {
		print("wrote ", gp.goid, " ", c.id, " ", c.machine, " ", c.port, " ", e.waits, "\n")
	}
	if e.accepts != 0 {
		print("accepts ", gp.goid, " ", e.accepts, "\n")
	}
	if simLocksCount(gp) && simLockWaitOf(gp).address != 0 && !simIsExamined(gp) {
		simPrintWait(gp)
	}
}
