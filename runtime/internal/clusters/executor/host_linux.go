//go:build go1.27

package executor

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
)

// This file asks the real machine for what makes runs faster. A run is the same without it,
// so it is no error if Linux refuses.

// runTogether runs cmd, and all that it starts, on one processor. Only one process of a run
// works at a time, and passes the turn thousands of times. To wake another processor for
// each, with cold caches, costs more than most turns do.
func runTogether(cmd *exec.Cmd) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // the thread ends with the goroutine, so nothing has to be undone
		stayHere()
		done <- cmd.Run()
	}()
	return <-done
}

// stayHere binds this thread to the processor that Linux has just found free for it.
func stayHere() {
	core, ok := fork.Core()
	if !ok {
		return
	}
	fork.Bind(0, core)

	// With SCHED_BATCH who gets the turn does not preempt who gives it, and is about to sleep.
	const batch = 3
	var priority int32
	syscall.RawSyscall(syscall.SYS_SCHED_SETSCHEDULER, 0, batch, uintptr(unsafe.Pointer(&priority)))
}

// cacheInHugePages asks Linux to keep a program in huge pages. Each start of a machine then
// maps its code with a few page faults, and not with hundreds.
func cacheInHugePages(program string) {
	const collapse = 25 // MADV_COLLAPSE, since Linux 6.1
	file, err := os.Open(program)
	if err != nil {
		return
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || file.Sync() != nil { // pages that are not written yet stay small
		return
	}
	if code, err := syscall.Mmap(int(file.Fd()), 0, int(info.Size()), syscall.PROT_READ|syscall.PROT_EXEC, syscall.MAP_PRIVATE); err == nil {
		syscall.Madvise(code, collapse)
		syscall.Munmap(code)
	}
}

// attributes end a process with the one that started it.
func attributes() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }

// cpuOf returns the CPU time of a process without that of its children, or 0 if it has been reaped.
func cpuOf(pid int) time.Duration {
	const scheduled = 2 // CPUCLOCK_SCHED; clock_getcpuclockid(3) makes the same ID
	var t syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, uintptr(^pid<<3|scheduled), uintptr(unsafe.Pointer(&t)), 0)
	return time.Duration(t.Nano())
}

func closeOnExec(fd int) { syscall.CloseOnExec(fd) }
