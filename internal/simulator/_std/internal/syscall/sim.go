package kernel

import (
	abi "internal/runtime"
	"internal/runtime/exithook"
	"net/netip"
	"syscall"
	"time"
	"unsafe"
)

//go:linkname simNetwork runtime.simNetwork
func simNetwork() (seed uint64, latency int64, on bool)

//go:linkname simSpend runtime.simSpend
func simSpend(ns int64)

//go:linkname simLeak runtime.simLeak
func simLeak(what string)

//go:linkname simLocate runtime.simLocate
//go:nosplit
func simLocate(p uintptr) uintptr

// Enter is called before a goroutine uses Machine, and Leave after it with what
// Enter has returned: a goroutine in a bubble of testing/synctest has another clock,
// and the race detector does not see the kernel.
//
//go:linkname Enter runtime.simOutOfBubble
func Enter() unsafe.Pointer

// Leave has to be deferred: it keeps a panic of the kernel from reaching the program.
func Leave(bubble unsafe.Pointer) {
	if v := recover(); v != nil {
		abortPanic(v)
	}
	simIntoBubble(bubble)
}

//go:linkname simIntoBubble runtime.simIntoBubble
func simIntoBubble(unsafe.Pointer)

//go:linkname simSetKernel syscall.simSetKernel
func simSetKernel(
	call func(trap, a1, a2, a3, a4, a5, a6 uintptr) (r uintptr, err syscall.Errno, done bool),
	start func(string, []string, *syscall.ProcAttr, func(string, []string, *syscall.ProcAttr) (int, error)) (int, error),
)

// Machine is the one on which the calling goroutine runs, or nil if it is not simulated.
func Machine() *Kernel { return current().k }

func current() *member {
	if m := (*member)(simMachine()); m != nil {
		return m
	}
	return &self
}

func init() {
	seed, _, on := simNetwork()
	if !on {
		return
	}
	Locate = simLocate
	n := newNetwork(seed)
	if number, plan := simPlan(); number >= 0 {
		watchHost()
		self.join(n, int(number), plan)
		simSetAtPanic(self.exit)
	} else {
		self.k = n.Machine("machine", netip.AddrFrom4([4]byte{10, 0, 0, 1}))
	}
	if words, ok := syscall.Getenv(abi.EnvDisk); ok {
		setDisk(self.k, words)
	}
	simSetKernel(call, startChild)
	exithook.Add(exithook.Hook{F: self.k.Exit, RunOnFailure: true})
	exithook.Add(exithook.Hook{F: self.exit, RunOnFailure: true}) // runs first
}

func newNetwork(seed uint64) *Network {
	n := NewNetwork(seed)
	n.Latency = 200 * time.Microsecond
	if _, latency, _ := simNetwork(); latency >= 0 {
		n.Latency = time.Duration(latency)
	}
	n.Spend = func(d time.Duration) { simSpend(int64(d)) }
	n.Leak = simLeak
	n.Refuse = func(what string) { println("ijongo: the simulation has no " + what) }
	return n
}

func setDisk(k *Kernel, words string) {
	if err := k.Disk(words); err != nil {
		println("ijongo: IJONGO_DISK:", err.Error())
		syscall.Exit(2)
	}
	simSetPID(k.pid)
}

//go:linkname simSetPID runtime.simSetPID
func simSetPID(pid int)

// call is a system call of the program.
func call(trap, a1, a2, a3, a4, a5, a6 uintptr) (uintptr, syscall.Errno, bool) {
	defer Leave(Enter())
	m, a := current(), Args{trap, a1, a2, a3, a4, a5, a6}
	switch {
	case trap == abi.Trap:
		n, err := m.call(a)
		return uintptr(n), errno(err), true
	case m.run != nil && (trap == syscall.SYS_CHDIR || trap == syscall.SYS_FCHDIR):
		m.k.net.refuse("working directory for each machine in one process")
		return ^uintptr(0), syscall.ENOSYS, true
	}
	watched := onCall != nil && !m.ending
	var at abi.Where
	if watched {
		at = where()
		*simSpared() = onCall(abi.Call{Where: at})
	}
	var accepted *socket
	if m.number > 0 {
		accepted = m.k.accepted(a.A) // before a close
		m.creditListening(a)
	} else if m.plan != nil && m.k.asks(a) {
		creditAsking()
	}
	r, err, done := m.k.Call(a)
	did, rare := m.did, m.wasRare // other goroutines may run during the reports
	m.did, m.wasRare = "", false
	if watched {
		r, err = m.endCall(at, a, did, r, err)
	}
	if m.number > 0 {
		noteRequest(a, accepted, r, err)
		m.k.noteErrand(a, err)
	}
	if did != "" {
		m.creditDiskCall()
		m.diskCall(did)
	}
	if rare {
		m.rareCall(trap)
	}
	return r, err, done
}
