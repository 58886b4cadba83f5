package kernel

import (
	abi "internal/runtime"
	"syscall"
	_ "unsafe"
)

//go:linkname simSetPrologue syscall.simSetPrologue
func simSetPrologue(calls *[][7]uintptr)

//go:linkname simDieOf runtime.simDieOf
func simDieOf(sig uint32)

func init() {
	dieOf = simDieOf
	beforeExec = func(calls []Args) {
		var prologue [][7]uintptr
		for _, a := range calls {
			prologue = append(prologue, [7]uintptr{a.Trap, a.A, a.B, a.C, a.D, a.E, a.F})
		}
		simSetPrologue(&prologue)
	}
}

// startChild starts a process for the machine of the calling goroutine.
func startChild(name string, args []string, attr *syscall.ProcAttr, start starter) (pid int, err error) {
	defer Leave(Enter())
	simTie(abi.TieChild)
	pid, err = Machine().Start(name, args, attr, start)
	if hostLacks != nil && (err == syscall.EAGAIN || err == syscall.ENOMEM || err == syscall.EMFILE) {
		hostLacks(err.(syscall.Errno))
	}
	return pid, err
}
