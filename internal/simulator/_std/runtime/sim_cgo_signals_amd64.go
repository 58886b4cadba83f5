package runtime

import (
	"internal/abi"
	"internal/goarch"
	simabi "internal/runtime"
	"internal/runtime/sys"
	"unsafe"
)

// Linux must not call a handler of C on a simulated thread. It would block signals on the real
// thread, where a system call with SIGSYS blocked is fatal, and where siglongjmp does not unblock
// them. It would also use the signal stack of the real thread, which other threads need while the
// handler waits in a system call.
//
// So the real handler is simCSignal, and it does for the simulated thread what Linux would do: it
// copies the signal frame to a stack of that thread, changes its mask, and lets it go on in the handler.

// simCActions are the handlers that C has installed. One counts while the real handler is simCSignal.
var simCActions [_NSIG]sigactiont

// simCSignal is in assembly. It adds simForC to the number of the signal, and goes on in sigtramp.
func simCSignal()

const simForC = 1 << 8

const (
	simNoDefer   = 0x40000000 // SA_NODEFER
	simResetHand = 0x80000000 // SA_RESETHAND
	simRedZone   = 128        // bytes below the stack pointer that a function may use
)

// A simCSignals is the part of a simulated thread that concerns handlers.
type simCSignals struct {
	pending uint64     // signals that the thread has raised, and that have not been handled yet
	action  sigactiont // the argument of its latest rt_sigaction

	// Handlers with SA_ONSTACK run on stack, which is mapped for the first of them. The one from
	// sigaltstack is only remembered: it may have no room for the frames of SIGSYS.
	stack    stack
	altStack stackt
}

//go:nosplit
func simSignalBit(sig uint32) uint64 { return 1 << (sig - 1) }

//go:nosplit
func simIsGo(pc uintptr) bool { return firstmoduledata.text <= pc && pc < firstmoduledata.etext }

//go:nosplit
func simRegisters(context *ucontext) *sigcontext {
	return (*sigcontext)(unsafe.Pointer(&context.uc_mcontext))
}

//go:nosplit
func simMask(context *ucontext) *uint64 { return (*uint64)(unsafe.Pointer(&context.uc_sigmask)) }

// setAction is rt_sigaction.
func (t *simCThread) setAction(c simCRequest) uintptr {
	sig := uint32(c[1])
	switch {
	case simKeepsHandler(sig):
		return 0
	case sig >= _NSIG || c[2] != 0 && !simReadable(c[2]):
		return simC.kernel.CallFromC(c) // which fails
	}
	before := simCActions[sig]
	if c[2] != 0 {
		t.signals.action = simRealAction(sig, *(*sigactiont)(unsafe.Pointer(c[2])))
		c[2] = uintptr(unsafe.Pointer(&t.signals.action))
	}
	result := simC.kernel.CallFromC(c)
	if old := (*sigactiont)(unsafe.Pointer(c[3])); result == 0 && old != nil && old.sa_handler == abi.FuncPCABI0(simCSignal) {
		*old = before
	}
	return result
}

// simRealAction returns what Linux gets in place of an action of C. It never returns through the
// C library, which would trap with all signals blocked. That goes for a handler of Go too, which
// C may put back.
func simRealAction(sig uint32, action sigactiont) sigactiont {
	if action.sa_handler == _SIG_DFL || action.sa_handler == _SIG_IGN {
		return action
	}
	if !simIsGo(action.sa_handler) {
		simCActions[sig] = action
		action.sa_handler, action.sa_mask = abi.FuncPCABI0(simCSignal), ^uint64(0)
		action.sa_flags |= _SA_SIGINFO | _SA_ONSTACK
	}
	action.sa_restorer = abi.FuncPCABI0(sigreturn__sigaction)
	return action
}

// simHandledByC reports whether C has installed the present handler of a signal.
func simHandledByC(sig uintptr) bool {
	return 0 < sig && sig < _NSIG && getsig(uint32(sig)) == abi.FuncPCABI0(simCSignal)
}

// simTakesSignal is the beginning of sigtrampgo. It reports whether a handler of C takes the signal.
//
//go:nosplit
//go:nowritebarrierrec
func simTakesSignal(sig *uint32, info *siginfo, context unsafe.Pointer) bool {
	if *sig&simForC == 0 {
		return false
	}
	*sig &^= simForC
	return simRunHandler(&simCActions[*sig], *sig, info, context)
}

// simForward is sigfwd for a handler that a constructor has installed before Go began.
//
//go:nosplit
//go:nowritebarrierrec
func simForward(handler uintptr, sig uint32, info *siginfo, context unsafe.Pointer) bool {
	action := sigactiont{sa_handler: handler, sa_flags: _SA_ONSTACK, sa_restorer: uintptr(_cgo_sim_restorer), sa_mask: ^uint64(0)}
	return simRunHandler(&action, sig, info, context)
}

// _cgo_sim_restorer ends such a handler. Unlike the code of Go, it traps.
//
//go:linkname _cgo_sim_restorer _cgo_sim_restorer
var _cgo_sim_restorer unsafe.Pointer

// simRunHandler has a handler of C called for a real signal. It reports false for a fault of a
// thread that blocks the signal, which is a crash.
//
//go:nosplit
//go:nowritebarrierrec
func simRunHandler(action *sigactiont, sig uint32, info *siginfo, context unsafe.Pointer) bool {
	gp, uc := getg(), (*ucontext)(context)
	if gp == nil || gp.m == nil || gp.m.simDispatch.thread == nil {
		sigfwd(action.sa_handler, sig, info, context)
		return true
	}
	d := &gp.m.simDispatch
	fault := info.si_code > 0 && (sigtable[sig].flags&_SigPanic != 0 || sig == _SIGILL || sig == _SIGTRAP)
	switch {
	case !gp.m.gsignal.stack.contains(uintptr(context)): // a handler on the simulated thread passes it on
		sigfwd(action.sa_handler, sig, info, context)
	case !fault || simIsGo(uintptr(simRegisters(uc).rip)): // it is no part of the simulation
		selector := d.selector
		d.selector = 0
		sigfwd(action.sa_handler, sig, info, context)
		d.selector = selector
	case d.thread.mask&simSignalBit(sig) != 0:
		return false
	default:
		d.thread.enterHandler(action, sig, info, uc, uintptr(simRegisters(uc).rsp))
	}
	return true
}

//go:nosplit
func (s stack) contains(p uintptr) bool { return s.lo <= p && p < s.hi }

// enterHandler changes the context of a signal so that t goes on in a handler. That gets a copy of
// the context as it was. Sp is the lowest address that t uses on its present stack.
//
//go:nosplit
//go:nowritebarrierrec
func (t *simCThread) enterHandler(action *sigactiont, sig uint32, info *siginfo, context *ucontext, sp uintptr) {
	top := sp - simRedZone
	if action.sa_flags&_SA_ONSTACK != 0 && !t.signalStack().contains(sp) {
		top = t.signalStack().hi
	}
	// The frame has the return address, the context, the siginfo, and last the floating-point
	// state, which has to stay aligned.
	r := simRegisters(context)
	frame, state := uintptr(unsafe.Pointer(context))-goarch.PtrSize, uintptr(unsafe.Pointer(r.fpstate))
	size := simStateSize(state)
	shift := alignDown(top-size, 64) - state
	memmove(unsafe.Pointer(frame+shift), unsafe.Pointer(frame), state+size-frame)
	saved := (*ucontext)(add(unsafe.Pointer(context), shift))
	*(*uintptr)(unsafe.Pointer(&simRegisters(saved).fpstate)) = state + shift
	*(*uintptr)(unsafe.Pointer(frame + shift)) = action.sa_restorer

	*simMask(saved) = t.mask
	if t.mask |= action.sa_mask; action.sa_flags&simNoDefer == 0 {
		t.mask |= simSignalBit(sig)
	}
	const trapFlag, directionFlag = 1 << 8, 1 << 10
	r.rip, r.rsp, r.rax, r.eflags = uint64(action.sa_handler), uint64(frame+shift), 0, r.eflags&^(trapFlag|directionFlag)
	r.rdi, r.rsi, r.rdx = uint64(sig), uint64(uintptr(unsafe.Pointer(info))+shift), uint64(uintptr(unsafe.Pointer(saved)))
	*(*uintptr)(unsafe.Pointer(&r.fpstate)) = 0 // Linux supplies the initial state
}

// simStateSize returns the size of the floating-point state in a signal frame. See struct _fpx_sw_bytes.
//
//go:nosplit
func simStateSize(state uintptr) uintptr {
	const plainSize, softwareBytes, extended = 512, 464, 0x46505853
	if words := (*[2]uint32)(unsafe.Pointer(state + softwareBytes)); words[0] == extended {
		return uintptr(words[1])
	}
	return plainSize
}

// signalStack returns the stack for handlers. Its address follows from the number of the thread,
// above the other mappings of C.
//
//go:nosplit
func (t *simCThread) signalStack() stack {
	const size, spacing = 1 << 20, 4 << 20
	if t.signals.stack.hi == 0 {
		hint := simCTo + uintptr(t.id-simabi.ThreadIDs)*spacing
		p, errno := sysMmap(unsafe.Pointer(hint), size, _PROT_READ|_PROT_WRITE, _MAP_ANON|_MAP_PRIVATE|simMapGrowsDown, -1, 0)
		if errno != 0 {
			throw("ijongo: cannot allocate memory for a signal handler of C")
		}
		t.signals.stack = stack{uintptr(p), uintptr(p) + size}
	}
	return t.signals.stack
}

// setAltStack is sigaltstack.
func (t *simCThread) setAltStack(set, old uintptr) uintptr {
	const onStack, notPermitted = 1, 1 // SS_ONSTACK, EPERM
	if set != 0 && !simReadable(set) {
		return simFailure(simFault)
	}
	before := t.signals.altStack
	if s := t.signals.stack; s.contains(t.sp) {
		before = stackt{ss_sp: (*byte)(unsafe.Pointer(s.lo)), ss_flags: onStack, ss_size: s.hi - s.lo}
	} else if before.ss_size == 0 {
		before.ss_flags = _SS_DISABLE
	}
	if set != 0 {
		if before.ss_flags == onStack {
			return simFailure(notPermitted)
		}
		memmove(unsafe.Pointer(&t.signals.altStack), unsafe.Pointer(set), unsafe.Sizeof(before))
		if t.signals.altStack.ss_flags&_SS_DISABLE != 0 {
			t.signals.altStack.ss_size = 0
		}
	}
	if old != 0 {
		memmove(unsafe.Pointer(old), unsafe.Pointer(&before), unsafe.Sizeof(before))
	}
	return 0
}

// raise is a signal of t to itself.
func (t *simCThread) raise(sig uintptr) uintptr {
	if !simHandledByC(sig) {
		return simCRaise(sig)
	}
	t.signals.pending |= simSignalBit(uint32(sig))
	return 0
}

// handlePending makes t enter the handler of a signal that it has raised and does not block. The
// next signal follows at the next system call, which is the return from that handler at the latest.
func (t *simCThread) handlePending() {
	ready := t.signals.pending &^ t.mask
	if ready == 0 {
		return
	}
	sig := uint32(sys.TrailingZeros64(ready)) + 1
	if t.signals.pending &^= simSignalBit(sig); !simHandledByC(uintptr(sig)) { // any more
		simCRaise(uintptr(sig))
		return
	}
	action := &simCActions[sig]
	if action.sa_flags&simResetHand != 0 {
		setsig(sig, _SIG_DFL)
	}
	const fromThread = -6 // SI_TKILL
	// The frame of SIGSYS serves. Its siginfo follows the mask, of which Linux has 64 bits.
	info := (*siginfo)(add(unsafe.Pointer(simMask(t.context())), 8))
	*info = siginfo{siginfoFields: siginfoFields{si_signo: int32(sig), si_code: fromThread, si_addr: uint64(simOwnPID())}}
	t.enterHandler(action, sig, info, t.context(), t.sp)
}

// returnFromSignal is rt_sigreturn: t goes on from the frame that enterHandler has made.
func (t *simCThread) returnFromSignal() {
	realMask := *simMask(t.context())
	t.value = uintptr(t.registers().rsp)
	t.sp = t.value - goarch.PtrSize
	*(*uintptr)(unsafe.Pointer(t.sp)) = abi.FuncPCABI0(sigreturn__sigaction)
	t.mask, *simMask(t.context()) = *simMask(t.context()), realMask
}

// simAdjustSignalStack lets the handler of Go run on the stack of a simulated thread, where a
// handler of C passes on what it does not want.
//
//go:nosplit
func simAdjustSignalStack(mp *m, sp uintptr, old *gsignalStack) bool {
	if mp.simDispatch.thread == nil || mp.g0.stack.contains(sp) {
		return false
	}
	const below, above = 32 << 10, 1 << 10
	st := stackt{ss_size: below + above}
	setSignalstackSP(&st, sp-below)
	setGsignalStack(&st, old)
	return true
}
