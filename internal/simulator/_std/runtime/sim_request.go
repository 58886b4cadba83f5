package runtime

import (
	simabi "internal/runtime"
	"unsafe"
)

// The simulator follows each request of a cluster's harness from goroutine to goroutine; package
// simulator says how. That must not change a run. So nothing here allocates, and what does not fit
// into the padding of a g is in tables of a fixed size.

// simCredit lies in the memory that the machines share. It is nil unless the program has asked for it.
var simCredit *simabi.Credit

// A simWorkerState says for whom a goroutine works.
type simWorkerState struct {
	request  uint16 // 0 is background work
	fixed    bool   // the goroutine takes no request from others
	inKernel uint8  // how many of its calls are in the simulated kernel

	owes   bool         // it has read from an accepted connection, and has not used one since
	spared simabi.Spare // in its current system call
}

// simBeginCredit is simabi.OpCredit.
//
//go:linkname simBeginCredit
func simBeginCredit(c *simabi.Crediting) {
	simCredit, simGaps.marks, c.Visit = c.Credit, c.Marks, simVisitSite
	clear(simGaps.open[:]) // the goroutines of an earlier run had the same numbers
	clear(simBorrowers[:])
}

//go:linkname simSharedCredit
func simSharedCredit() *simabi.Credit { return simCredit }

// simFollowed reports whether gp runs the code of a program that is given credit. The channels,
// locks and timers of the simulation itself do not count.
//
//go:nosplit
func simFollowed(gp *g) bool {
	return simCredit != nil && gp.sim != 0 && gp.simWorker.inKernel == 0 && !gp.simKeeps
}

// simRequest returns the request of the calling goroutine.
//
//go:linkname simRequest
func simRequest() uint16 { return getg().simWorker.request }

// simWorkFor gives the calling goroutine new work, which belongs to a request.
//
//go:linkname simWorkFor
func simWorkFor(request uint16) { simGiveWork(getg(), request) }

// simWorkOnlyFor gives the calling goroutine a request that it keeps.
//
//go:linkname simWorkOnlyFor
func simWorkOnlyFor(request uint16) {
	w := &getg().simWorker
	w.request, w.fixed = request, true
}

func simGiveWork(gp *g, request uint16) {
	if !gp.simWorker.fixed {
		gp.simWorker.request = request
	}
	simForgetGaps(gp)
}

// simPassRequest is called when a value goes straight from one goroutine to another one. A timer runs on
// the system stack, whose g has no request.
func simPassRequest(c *hchan, from, to *g) {
	// Some pools, such as that of database/sql, let each waiter make a channel for one value.
	wakes := c.simUse == simMadeBy(to) && from == getg() && from.sim != 0
	token := simSendsToken(c, from, false)
	if wakes {
		simWakes(to)
	}
	simHandsWork(from)
	simReceives(c, to, token || wakes, from.simWorker.request)
}

// simBuffered has the requests of the jobs in the buffers of channels, by a hash of their places.
// A job whose entry another one has taken counts as background work.
var simBuffered [1 << 10]simBufferedRequest

type simBufferedRequest struct {
	channel uintptr // 0 in a free entry
	index   uint32
	request uint16
}

// simBufferEntry returns the entry for a place in the buffer of c, and whether it is about that place.
func simBufferEntry(c *hchan, index uint) (e *simBufferedRequest, found bool) {
	address := uintptr(unsafe.Pointer(c))
	hash := uint64(address) * 0x9e3779b97f4a7c15 >> 32
	e = &simBuffered[(hash+uint64(index))%uint64(len(simBuffered))]
	return e, e.channel == address && e.index == uint32(index)
}

// simBufferRequest is called before the value of a sender is put into the buffer of c.
func simBufferRequest(c *hchan, sender *g) {
	simHandsWork(sender)
	token := simSendsToken(c, sender, true)
	if simCredit == nil {
		return
	}
	e, found := simBufferEntry(c, c.sendx)
	if request := sender.simWorker.request; request != 0 && !token {
		*e = simBufferedRequest{uintptr(unsafe.Pointer(c)), uint32(c.sendx), request}
	} else if found {
		e.channel = 0
	}
}

// simUnbufferRequest is called before the calling goroutine takes a value from the buffer of c.
func simUnbufferRequest(c *hchan) {
	if e, found := simBufferEntry(c, c.recvx); found {
		simReceives(c, getg(), false, e.request)
	} else {
		simReceives(c, getg(), c.simUse != simHasJobs, 0)
	}
}

// simReceiveFrom is called before the calling goroutine receives from a channel at which a sender
// waits. If the channel has a buffer, that is full, and the sender's value replaces the one received.
func simReceiveFrom(c *hchan, sender *g) {
	if c.dataqsiz == 0 {
		simPassRequest(c, sender, getg())
		return
	}
	simUnbufferRequest(c)
	simBufferRequest(c, sender)
}

// simListTimer is called when the program sets a timer. It lists the timer if a server sets it for
// a request. A full list keeps the timers that are due first.
func simListTimer(t *timer, when, period int64) {
	simUnlistTimer(t)
	gp := getg()
	if !t.isChan {
		simHandsWork(gp)
	}
	if !simFollowed(gp) || gp.simWorker.request == 0 || gp.simMachineNumber() == 0 || period != 0 || t.isFake {
		return
	}
	listed := simabi.Timer{
		Set: simNow(), Due: when - simClock.begin, Address: uint64(uintptr(unsafe.Pointer(t))),
		Machine: gp.simMachineNumber(), Request: int32(gp.simWorker.request),
	}
	last := &simCredit.Timers[0]
	for i := range simCredit.Timers {
		e := &simCredit.Timers[i]
		if e.Due <= listed.Set {
			*e = listed
			return
		}
		if e.Due > last.Due {
			last = e
		}
	}
	if listed.Due < last.Due {
		*last = listed
	}
}

// simUnlistTimer is called when the program stops a timer.
func simUnlistTimer(t *timer) {
	gp := getg()
	if !simFollowed(gp) {
		return
	}
	address, machine := uint64(uintptr(unsafe.Pointer(t))), gp.simMachineNumber()
	for i := range simCredit.Timers {
		if e := &simCredit.Timers[i]; e.Address == address && e.Machine == machine {
			*e = simabi.Timer{}
		}
	}
}

// simUnlistTimersOf is called when the program of a machine ends.
func simUnlistTimersOf(machine int32) {
	if simCredit == nil {
		return
	}
	for i := range simCredit.Timers {
		if e := &simCredit.Timers[i]; e.Machine == machine {
			*e = simabi.Timer{}
		}
	}
}
