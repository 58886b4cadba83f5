package runtime

import (
	"internal/abi"
	"internal/goarch"
	"internal/runtime/atomic"
	"internal/runtime/syscall/linux"
	"unsafe"
)

// Linux turns the system calls of C into SIGSYS, by syscall user dispatch: that needs no list of
// symbols, and catches what the C library does by itself, and shared libraries.

// A simDispatch is what a real thread needs to run simulated ones.
type simDispatch struct {
	thread   *simCThread // that it runs
	armed    bool        // a fork and a new thread are not
	selector byte        // 1 while calls outside the code of Go trap
}

// These are in assembly, and have the calling convention of C.
func simCEnter()
func simCCall()
func simCIdle()
func simCTrap()
func simCCallback()

func simCCallPC() uintptr { return abi.FuncPCABI0(simCCall) }
func simCIdlePC() uintptr { return abi.FuncPCABI0(simCIdle) }

// simHostTLS returns the thread pointer of the real thread.
func simHostTLS() uintptr

// simSlot is how far below the thread pointer Go keeps its g.
var simSlot uintptr

// simTrapC prepares the process, or returns what the host lacks.
func simTrapC() string {
	const hwcap2, fsgsbase = 26, 2
	if simAuxiliary(hwcap2)&fsgsbase == 0 {
		return "the host does not offer the processor's FSGSBASE instructions"
	}
	if !simArm(getg().m) {
		return "the host has no syscall user dispatch, which came with Linux 5.11"
	}
	if !simBypassVDSO() {
		return "the host does not let a process change its vDSO"
	}
	for tls := simHostTLS(); simSlot == 0 || *(**g)(unsafe.Pointer(tls - simSlot)) != getg(); {
		simSlot += goarch.PtrSize
	}
	// The handler runs on the stack of the simulated thread, and leaves the mask alone: it may
	// return much later.
	sysSigaction(_SIGSYS, &sigactiont{
		sa_handler: abi.FuncPCABI0(simCTrap), sa_restorer: abi.FuncPCABI0(sigreturn__sigaction),
		sa_flags: _SA_SIGINFO | _SA_RESTORER | simNoDefer,
	}, nil)
	return ""
}

func simAuxiliary(tag uintptr) uintptr {
	for i := 0; i < len(auxv); i += 2 {
		if auxv[i] == tag {
			return auxv[i+1]
		}
	}
	return 0
}

// simArm turns dispatch on for the calling thread.
func simArm(mp *m) bool {
	const setDispatch, on = 59, 1
	d, code := &mp.simDispatch, &firstmoduledata
	_, _, errno := linux.Syscall6(linux.SYS_PRCTL, setDispatch, on, code.text, code.etext-code.text, uintptr(unsafe.Pointer(&d.selector)), 0)
	d.armed = errno == 0
	return d.armed
}

// simVDSO has the functions of the vDSO that Go does not look up for itself.
var simVDSO struct{ time, getcpu, clockGetres uintptr }

// simBypassVDSO makes each function of the vDSO a system call, as the C library reads clocks there.
func simBypassVDSO() bool {
	functions := [...]struct{ at, trap uintptr }{
		{vdsoGettimeofdaySym, 96}, {simVDSO.time, 201}, {vdsoClockgettimeSym, 228},
		{simVDSO.clockGetres, 229}, {simVDSO.getcpu, 309}, {vdsoGetrandomSym, 318},
	}
	vdsoGettimeofdaySym, vdsoClockgettimeSym = 0, 0 // Go makes the calls itself, also in a handler of signals
	// This file writes to read-only pages, and to sealed ones.
	const writeOnly, pwrite = 1, 18
	fd, errno := simOpen(uintptr(unsafe.Pointer(unsafe.StringData("/proc/self/mem\x00"))), writeOnly)
	if errno != 0 {
		return false
	}
	defer closefd(int32(fd))
	for mp := allm; mp != nil; mp = mp.alllink {
		for atomic.Loaduintptr(&mp.vdsoSP) != 0 {
			osyield()
		}
	}
	for _, f := range functions {
		code := [...]byte{0xb8, byte(f.trap), byte(f.trap >> 8), 0, 0, 0x0f, 0x05, 0xc3} // MOVL $trap, AX; SYSCALL; RET
		if f.at != 0 {
			if _, _, errno := linux.Syscall6(pwrite, fd, uintptr(unsafe.Pointer(&code)), uintptr(len(code)), f.at, 0, 0); errno != 0 {
				return false
			}
		}
	}
	return true
}

// push makes t go on at pc, with a stack that is aligned for a call.
func (t *simCThread) push(pc uintptr) {
	t.sp = alignDown(t.sp, 16) - goarch.PtrSize
	*(*uintptr)(unsafe.Pointer(t.sp)) = pc
	t.why = simCReturned
}

// resume runs t until it stops.
func (t *simCThread) resume() {
	mp := acquirem()
	d := &mp.simDispatch
	if !d.armed && !simArm(mp) {
		throw("ijongo: a thread cannot trap the system calls of C")
	}
	if t.why == simCTrapped { // sigreturn restores this, and the real thread may be another by now
		s := mp.gsignal.stack
		t.context().uc_stack = stackt{ss_sp: (*byte)(unsafe.Pointer(s.lo)), ss_size: s.hi - s.lo}
	}
	if slot := (*guintptr)(unsafe.Pointer(t.tls - simSlot)); slot.ptr() != getg() { // or it is the real thread's
		slot.set(mp.g0)
	}
	t.enter(mp)
}

// enter releases mp. Like cgocall it counts as a system call, from which tracebacks start.
//
//go:nosplit
func (t *simCThread) enter(mp *m) {
	d := &mp.simDispatch
	releasem(mp)
	entersyscall()
	mp.incgo, d.thread, d.selector = true, t, 1
	asmcgocall(unsafe.Pointer(abi.FuncPCABI0(simCEnter)), unsafe.Pointer(t))
	d.thread, d.selector, mp.incgo = nil, 0, false
	exitsyscall()
}

// context is that of a thread that has trapped.
func (t *simCThread) context() *ucontext { return (*ucontext)(unsafe.Pointer(t.value)) }

func (t *simCThread) registers() *sigcontext { return simRegisters(t.context()) }

func (t *simCThread) request() simCRequest {
	r := t.registers()
	return simCRequest{uintptr(r.rax), uintptr(r.rdi), uintptr(r.rsi), uintptr(r.rdx), uintptr(r.r10), uintptr(r.r8), uintptr(r.r9)}
}

func (t *simCThread) reply(result uintptr) { t.registers().rax = uint64(result) }

// copyContext makes t return from the clone of its parent.
func (t *simCThread) copyContext(parent *simCThread) {
	top, size := t.sp, unsafe.Offsetof(ucontext{}.__fpregs_mem)
	t.sp = alignDown(top-simRedZone-size, 16)
	t.value = t.sp
	memmove(unsafe.Pointer(t.value), unsafe.Pointer(parent.value), size)
	t.push(abi.FuncPCABI0(sigreturn__sigaction))
	t.why = simCTrapped
	r := t.registers()
	r.rax, r.rsp = 0, uint64(top)
	*(*uintptr)(unsafe.Pointer(&r.fpstate)) = 0 // Linux supplies the initial state
}
