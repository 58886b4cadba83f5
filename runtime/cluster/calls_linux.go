package cluster

import (
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

// The simulation takes calls as a system call that Linux does not have. Its first
// argument says what to do.
const call = 0x696a

const (
	opWho = iota
	opPlan
	opBoot
	opLast
	opTell
	opHear
	opMark
	opNow
	opAgree
	opOrders
	opRun
)

// who is the number of this machine. It is not simulated in a search, or when the
// program was built without the simulation.
func who() (machine int, simulated bool) {
	n, _, err := syscall.Syscall(call, opWho, 0, 0)
	return int(n) - 1, err == 0 && n > 0
}

// start hands over the plan, and with it who there is.
func start(plan []uint64) error {
	_, _, err := syscall.Syscall(call, opPlan, uintptr(unsafe.Pointer(&plan[0])), uintptr(len(plan)))
	runtime.KeepAlive(plan)
	return os.NewSyscallError("plan", orNil(err))
}

// boot starts a machine.
func boot(machine int, p *program) error {
	_, _, err := syscall.Syscall(call, opBoot, uintptr(machine), uintptr(unsafe.Pointer(p)))
	return os.NewSyscallError("boot", orNil(err))
}

// inside makes a whole run in this process. It returns when harness has exited with code 0, and
// nothing is left of any machine.
func inside(seed uint64, harness func()) error {
	_, _, err := syscall.Syscall(call, opRun, uintptr(unsafe.Pointer(&harness)), uintptr(unsafe.Pointer(&seed)))
	return os.NewSyscallError("run", orNil(err))
}

// last makes the process call f when it begins to end, also when its power is cut, and what f returns as
// its last thing. Others may run in between.
func last(f func() func()) error {
	lastThing = f
	_, _, err := syscall.Syscall(call, opLast, uintptr(unsafe.Pointer(&lastThing)), 0)
	return os.NewSyscallError("last", orNil(err))
}

var lastThing func() func()

// tell sends a message to the harness.
func tell(text string) {
	if len(text) > maxMessage {
		text = text[:maxMessage]
	}
	b := []byte(text)
	syscall.Syscall(call, opTell, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b))) // outside of a run nobody hears it
	runtime.KeepAlive(b)
}

const (
	maxMessage = 1 << 16
	endBit     = 1 << 63 // of the machine: it has ended
)

// hear waits for the next message.
func hear(buf *[16 + maxMessage]byte) (from int, ended bool, at time.Duration, text string, err error) {
	n, _, errno := syscall.Syscall(call, opHear, uintptr(unsafe.Pointer(buf)), uintptr(len(buf)))
	if errno != 0 || n < 16 {
		return 0, false, 0, "", os.NewSyscallError("hear", errno)
	}
	head := (*[2]uint64)(unsafe.Pointer(buf))
	return int(head[0] &^ endBit), head[0]&endBit != 0, time.Duration(head[1]), string(buf[16:n]), nil
}

// mark says that something rare happens on this machine, or that code runs at which the search is aimed.
// Faults wait for that. The place is 0 for all that is rare.
func mark(place uint64) { syscall.Syscall(call, opMark, uintptr(place), 0) }

// now is the time since the run began, whatever the clock on the wall says.
func now() time.Duration {
	ns, _, _ := syscall.Syscall(call, opNow, 0, 0)
	return time.Duration(ns)
}

// agree compares the value of a key with what all machines of the run have. It returns where and
// when there was another one, or "".
func agree(key, value uint64) string {
	pair, where := [2]uint64{key, value}, [64]byte{}
	n, _, err := syscall.Syscall(call, opAgree, uintptr(unsafe.Pointer(&pair)), uintptr(unsafe.Pointer(&where)))
	if err != 0 {
		return ""
	}
	return string(where[:n])
}

// noteOrders makes the simulation write to a table from now on, which has to be on the heap.
func noteOrders(first *[1 << 16]uint64) error {
	_, _, err := syscall.Syscall(call, opOrders, uintptr(unsafe.Pointer(first)), 0)
	return os.NewSyscallError("orders", orNil(err))
}

func orNil(err syscall.Errno) error {
	if err == 0 {
		return nil
	}
	return err
}

// attributes end a process with the one that started it.
func attributes() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
