package runtime

import (
	simabi "internal/runtime"
	"internal/runtime/atomic"
	"internal/runtime/sys"
	"unsafe"
)

// C code runs on simulated threads. Such a thread has a stack and thread-local storage from
// pthread_create, but is no thread of Linux: it is a coroutine of the goroutine that has called
// C. At each system call, and each call of Go, it switches back to that goroutine, which does what
// is asked like any other member, and may block meanwhile. So only a thread that runs needs a real
// one, and a fork has all that wait.
//
// sim_cgo_amd64.go and sim_cgo_amd64.s switch and trap; sim_cgo_calls.go has the system calls, and
// sim_cgo_signals_amd64.go the signal handlers.
var simC struct {
	kernel   simCKernel
	prepared bool
	real     string // why C is not simulated, if it is not

	starter *simCThread // creates the others
	idle    *simCThread // the one used last comes first
	threads uint32      // so far
}

// A simCKernel is what the simulated kernel does for C.
type simCKernel interface {
	// CallFromC makes a system call, and returns an error as a negative number.
	CallFromC(call [7]uintptr) uintptr
	// Maps reports whether a file is mapped between two addresses.
	Maps(from, to uintptr) bool
	// StartThread calls simRunThread in a new goroutine.
	StartThread(thread unsafe.Pointer)
	// RealC reports that C is not simulated.
	RealC(why string)
}

//go:linkname simSetCKernel
func simSetCKernel(kernel simCKernel) { simC.kernel = kernel }

// A simCThread is a simulated thread.
type simCThread struct {
	_ sys.NotInHeap

	sp, tls                 uintptr // where it goes on, by a return instruction
	hostSP, hostBP, hostTLS uintptr // of the real thread, while it runs
	fn, arg                 uintptr // of the latest call of C
	why, value              uintptr // it has stopped

	next    *simCThread // that is idle
	depth   int         // calls in progress, which nest by way of callbacks
	id      uint32
	clearID uintptr // the address that CLONE_CHILD_CLEARTID has named
	robust  uintptr // the struct robust_list_head of its mutexes
	mask    uint64  // of signals, which only the thread itself sees
	signals simCSignals
}

// Why a simulated thread has stopped, and what its value is then.
const (
	simCReturned   = iota // the result
	simCTrapped           // the address of the ucontext of a system call
	simCCalledBack        // the address of the arguments of cgocallback
)

// simStarting counts the real threads that are still in the C library, where they take
// locks. The first one has no newm1.
var simStarting int32 = 1

//go:linkname _cgo_sim_arenas _cgo_sim_arenas
var _cgo_sim_arenas unsafe.Pointer // nil unless runtime/cgo is linked

// simOwnArenas has to precede the threads of the runtime.
func simOwnArenas() {
	if sim.asked && _cgo_sim_arenas != nil {
		asmcgocall(_cgo_sim_arenas, nil)
	}
}

// simSimulatesC reports whether a call of a C function is simulated. One is the runtime's
// own, at the start of each program that could call C.
func simSimulatesC(fn unsafe.Pointer) bool {
	if !simMember() || simHost.on || fn == _cgo_notify_runtime_init_done {
		return false
	}
	c := &simC
	if !c.prepared {
		if c.kernel == nil {
			simInitKernel()
		}
		c.prepared, c.real = true, simPrepareC()
	}
	if c.real != "" && c.kernel != nil {
		c.kernel.RealC(c.real)
	}
	return c.real == ""
}

// simPrepareC creates the first simulated thread, or returns why there can be none.
func simPrepareC() string {
	switch {
	case gogetenv(simabi.EnvC) == "real":
		return simabi.EnvC + "=real is set"
	case simC.kernel == nil:
		return "the program does not import package os"
	case _cgo_sim_arenas == nil:
		return "it is called without cgo"
	case msanenabled || asanenabled:
		return "it is built with a sanitizer"
	}
	lockOSThread()
	defer unlockOSThread()
	if why := simTrapC(); why != "" {
		return why
	}
	// It borrows the storage of the real thread, and cannot block: nobody has a lock yet.
	const size = 128 << 10
	simC.starter = simNewCThread(uintptr(sysAllocOS(size, "C stack"))+size, simHostTLS())
	simC.starter = simCreateCThread()
	return ""
}

func simNewCThread(sp, tls uintptr) *simCThread {
	t := (*simCThread)(persistentalloc(unsafe.Sizeof(simCThread{}), 0, &memstats.other_sys))
	simC.threads++
	t.sp, t.tls, t.id = sp, tls, simabi.ThreadIDs+simC.threads
	return t
}

// simCreateCThread returns a new thread that waits for a call.
func simCreateCThread() *simCThread {
	s := simC.starter
	for s.depth > 0 { // it waits for a lock of the C library
		timeSleep(100_000)
	}
	s.call(uintptr(_cgo_sys_thread_create), simCIdlePC())
	t := s.next
	s.next = nil
	t.run()
	return t
}

// simCgocall is cgocall for a member.
func simCgocall(fn, arg unsafe.Pointer) int32 {
	simPoint()
	gp := getg()
	gp.m.ncgocall++
	if uintptr(noescape(unsafe.Pointer(&gp)))-gp.stack.lo < simCStackRoom {
		simGrowStack()
	}
	if gp.simC == nil {
		if gp.simC = simC.idle; gp.simC != nil {
			simC.idle = gp.simC.next
		} else {
			gp.simC = simCreateCThread()
		}
	}
	result := gp.simC.call(uintptr(fn), uintptr(arg))
	if gp.lockedm == 0 {
		simReleaseCThread(gp)
	}
	if raceenabled {
		raceacquire(unsafe.Pointer(&racecgosync))
	}
	KeepAlive(arg)
	return int32(result)
}

// C that never calls Go, such as C.malloc, may point into the stack of its goroutine. So that has
// room for the simulated kernel beforehand, and does not shrink during the call.
const simCStackRoom = 12 << 10

//go:noinline
func simGrowStack() {
	var room [simCStackRoom]byte
	KeepAlive(noescape(unsafe.Pointer(&room)))
}

//go:nosplit
func simInC(gp *g) bool { return gp.simC != nil && gp.simC.depth > 0 }

// simReleaseCThread lets others use the thread of gp. A goroutine that has called
// LockOSThread keeps it between calls.
//
//go:nosplit
func simReleaseCThread(gp *g) {
	if t := gp.simC; t != nil && t.depth == 0 {
		gp.simC, t.next, simC.idle = nil, simC.idle, t
	}
}

// call calls a C function on t.
func (t *simCThread) call(fn, arg uintptr) uintptr {
	defer t.unwind(t.sp) // also if a callback panics
	t.depth++
	t.fn, t.arg = fn, arg
	t.push(simCCallPC())
	t.run()
	return t.value
}

func (t *simCThread) unwind(sp uintptr) {
	t.sp = sp
	t.depth--
}

// run serves t until its call returns, or it exits.
func (t *simCThread) run() {
	for {
		for atomic.Loadint32(&simStarting) > 0 { // a simulated futex would wait for their locks in vain
			osyield()
		}
		switch t.resume(); t.why {
		case simCReturned:
			return
		case simCTrapped:
			if exited := t.systemCall(); exited {
				return
			}
		case simCCalledBack:
			t.callBack()
		}
	}
}

// callBack is cgocallbackg for a simulated thread.
func (t *simCThread) callBack() {
	if getg().nocgocallback {
		panic("runtime: function marked with #cgo nocallback called back into Go")
	}
	args := *(*[2]uintptr)(unsafe.Pointer(t.value))
	var f func(frame unsafe.Pointer)
	entry := funcval{args[0]}
	*(*unsafe.Pointer)(unsafe.Pointer(&f)) = noescape(unsafe.Pointer(&entry))
	if raceenabled {
		raceacquire(unsafe.Pointer(&racecgosync))
	}
	f(unsafe.Pointer(args[1]))
	if raceenabled {
		racereleasemerge(unsafe.Pointer(&racecgosync))
	}
}

// simCrashesInC is called when a fatal signal has been reported. SIGQUIT is from outside.
func simCrashesInC(sig uint32, mp *m) {
	if mp.incgo && sig != _SIGQUIT {
		simEnds(2, "panic")
		simPanicked()
	}
}

// simRunThread is the goroutine of a thread that C has started.
//
//go:linkname simRunThread
func simRunThread(thread unsafe.Pointer) {
	t := (*simCThread)(thread)
	getg().simC, t.depth = t, 1
	t.run()
}
