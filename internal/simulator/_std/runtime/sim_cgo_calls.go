package runtime

import (
	"internal/runtime/syscall/linux"
	"unsafe"
)

// A simCRequest is a system call of C: its number and arguments.
type simCRequest = [7]uintptr

// The calls that concern a thread itself or its memory, on amd64. The simulated kernel has the others.
const (
	simSysWrite         = 1
	simSysMmap          = 9
	simSysMprotect      = 10
	simSysMunmap        = 11
	simSysBrk           = 12
	simSysSigaction     = 13
	simSysSigprocmask   = 14
	simSysSigreturn     = 15
	simSysSchedYield    = 24
	simSysMremap        = 25
	simSysMadvise       = 28
	simSysExit          = 60
	simSysKill          = 62
	simSysSigaltstack   = 131
	simSysGettid        = 186
	simSysFutex         = 202
	simSysExitGroup     = 231
	simSysTgkill        = 234
	simSysSetRobustList = 273
	simSysRseq          = 334
	simSysClone3        = 435
)

// systemCall makes the call at which t has stopped, and reports whether that has ended it.
func (t *simCThread) systemCall() (exited bool) {
	c := t.request()
	switch c[0] {
	case simSysExit:
		t.exit()
		return true
	case simSysSigreturn:
		t.returnFromSignal()
	default:
		t.reply(t.answer(c))
	}
	t.handlePending()
	return false
}

func (t *simCThread) answer(c simCRequest) uintptr {
	switch c[0] {
	case simSysMmap, simSysMremap, simSysMunmap, simSysMprotect, simSysMadvise, simSysBrk:
		return simCMemory(c)
	case simSysClone:
		if c[1]&simCloneThread != 0 {
			return t.clone(c[1], c[2], c[3], c[4], c[5])
		}
	case simSysClone3: // the C library falls back on clone
		return simFailure(_ENOSYS)
	case simSysGettid:
		return uintptr(t.id)
	case simSysSigprocmask:
		return t.setMask(c[1], c[2], c[3])
	case simSysRseq:
		return simCRseq(c[1])
	case simSysSetRobustList:
		t.robust = c[1]
		return 0
	case simSysSigaltstack:
		return t.setAltStack(c[1], c[2])
	case simSysWrite: // libraries probe addresses with it
		if c[3] > 0 && !simReadable(c[2]) {
			return simFailure(simFault)
		}
	case simSysSchedYield:
		simTires()
		Gosched()
		return 0
	case simSysTgkill:
		if c[2] == uintptr(t.id) {
			return t.raise(c[3])
		}
	case simSysKill:
		if c[1] == uintptr(simOwnPID()) && simHandledByC(c[2]) {
			return t.raise(c[2])
		}
	case simSysSigaction:
		return t.setAction(c)
	case simSysExitGroup:
		runExitHooks(int(int32(c[1])))
		exit(int32(c[1]))
	}
	return simC.kernel.CallFromC(c)
}

func simFailure(errno uintptr) uintptr { return -errno }

// simKeepsHandler reports whether the handler of a signal must stay as it is.
//
//go:nosplit
func simKeepsHandler(sig uint32) bool { return sig == _SIGSYS && simC.starter != nil }

const (
	simCloneThread   = 0x10000
	simCloneParentID = 0x100000
	simCloneClearID  = 0x200000
)

// clone starts a thread. That of the starter is left to simCreateCThread.
func (t *simCThread) clone(flags, sp, parentID, childID, tls uintptr) uintptr {
	child := simNewCThread(sp, tls)
	child.mask = t.mask
	child.copyContext(t)
	if flags&simCloneParentID != 0 {
		*(*uint32)(unsafe.Pointer(parentID)) = child.id
	}
	if flags&simCloneClearID != 0 {
		child.clearID = childID
	}
	if t == simC.starter {
		t.next = child
	} else {
		simC.kernel.StartThread(unsafe.Pointer(child))
	}
	return uintptr(child.id)
}

// exit marks the robust mutexes that t holds, and wakes who waits for them or joins t.
func (t *simCThread) exit() {
	const waiters, ownerDied, most = 1 << 31, 1 << 30, 2048
	if t.robust != 0 {
		head := (*struct{ next, offset uintptr })(unsafe.Pointer(t.robust))
		for at, n := head.next&^1, 0; at != t.robust && n < most; n++ {
			word := (*uint32)(unsafe.Pointer(at + head.offset))
			if at = *(*uintptr)(unsafe.Pointer(at)) &^ 1; *word&^waiters == t.id {
				simCWake(word, *word&waiters|ownerDied)
			}
		}
	}
	if t.clearID != 0 {
		simCWake((*uint32)(unsafe.Pointer(t.clearID)), 0)
	}
}

func simCWake(word *uint32, value uint32) {
	const wake = 1
	*word = value
	simC.kernel.CallFromC(simCRequest{simSysFutex, uintptr(unsafe.Pointer(word)), wake, 1})
}

// simReadable asks Linux whether there is memory at an address: rt_sigprocmask reads its
// argument before it refuses the operation.
func simReadable(p uintptr) bool {
	const noOperation = 99
	_, _, errno := linux.Syscall6(simSysSigprocmask, noOperation, p&^7, 0, 8, 0, 0)
	return errno == simInvalid
}

// setMask is rt_sigprocmask. The real mask must not change: Linux kills a thread that traps with SIGSYS blocked.
func (t *simCThread) setMask(how, set, old uintptr) uintptr {
	before := t.mask
	if set != 0 && !simReadable(set) {
		return simFailure(simFault)
	}
	if set != 0 {
		switch mask := *(*uint64)(unsafe.Pointer(set)); int32(how) {
		case _SIG_BLOCK:
			t.mask |= mask
		case _SIG_UNBLOCK:
			t.mask &^= mask
		case _SIG_SETMASK:
			t.mask = mask
		default:
			return simFailure(simInvalid)
		}
	}
	if old != 0 {
		*(*uint64)(unsafe.Pointer(old)) = before
	}
	return 0
}

const simFault, simInvalid = 14, 22 // EFAULT, EINVAL

// simCRseq registers a struct rseq, which says that the thread is on the first processor, for ever.
func simCRseq(area uintptr) uintptr {
	*(*[2]uint32)(unsafe.Pointer(area)) = [2]uint32{}
	return 0
}

// simCRaise is a signal of a thread to itself that has no handler in C. Go treats SIGABRT in C as a crash.
func simCRaise(sig uintptr) uintptr {
	if sig == _SIGABRT {
		fatal("SIGABRT: abort in C")
	}
	return simC.kernel.CallFromC(simCRequest{simSysTgkill, uintptr(simOwnPID()), uintptr(simOwnPID()), sig})
}

// simCMemory makes a call for memory. Unless a file is concerned it takes no time: how many
// such calls malloc makes depends on where Linux has put the heaps of real threads.
func simCMemory(c simCRequest) uintptr {
	const mayMove = 1
	file := c[0] == simSysMmap && c[4]&_MAP_ANON == 0 || c[0] != simSysBrk && simC.kernel.Maps(c[1], c[1]+c[2])
	switch {
	case c[0] == simSysMmap && c[4]&(_MAP_FIXED|simMapNoReplace) == 0:
		c[1] = simCPlace(c[2])
		if c[4]&simMapStack != 0 { // as data, 250 stacks would use up the limit on a run's memory
			c[4] |= simMapGrowsDown
		}
	case c[0] == simSysMremap && c[4] == mayMove && c[3] > c[2]:
		return simCMove(c, file)
	}
	return simCMemoryCall(c, file)
}

const simMapGrowsDown, simMapStack, simMapNoReplace = 0x100, 0x20000, 0x100000

func simCMemoryCall(c simCRequest, file bool) uintptr {
	if file {
		return simC.kernel.CallFromC(c)
	}
	r, _, errno := linux.Syscall6(c[0], c[1], c[2], c[3], c[4], c[5], c[6])
	if errno != 0 {
		return simFailure(errno)
	}
	return r
}

// simCMove is mremap for a mapping that grows, to an address from simCPlace.
func simCMove(c simCRequest, file bool) uintptr {
	const fixed = 2
	to, errno := sysMmap(unsafe.Pointer(simCPlace(c[3])), c[3], _PROT_NONE, _MAP_ANON|_MAP_PRIVATE, -1, 0)
	if errno != 0 {
		return simFailure(uintptr(errno))
	}
	c[4], c[5] = c[4]|fixed, uintptr(to)
	r := simCMemoryCall(c, file)
	if r != uintptr(to) {
		sysMunmap(to, c[3])
	}
	return r
}

// C has its mappings, and so its heaps and stacks, in a part of the address space that neither
// Linux nor the race detector uses.
const simCFrom, simCTo = 0x6000_0000_0000, 0x6f00_0000_0000

var simCNext uintptr = simCFrom

// simCPlace returns the address to ask for. Large mappings are aligned, and spaced alike: glibc
// maps a heap of 64 MB either at once or as a part of twice as much.
func simCPlace(size uintptr) uintptr {
	const heap = 64 << 20
	align := physPageSize
	if size >= heap {
		align = 2 * heap
	}
	if size >= simCTo-simCFrom {
		return 0
	}
	at, size := alignUp(simCNext, align), alignUp(size, align)
	if at+size > simCTo {
		at = simCFrom
	}
	simCNext = at + size
	return at
}
