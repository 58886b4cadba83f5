package cluster

import (
	"math/bits"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"unsafe"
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
	getcpu, ok := map[string]uintptr{"amd64": 309, "arm64": 168}[runtime.GOARCH] // package syscall lacks the first
	if !ok {
		return
	}
	var cpu uint32
	if _, _, err := syscall.RawSyscall(getcpu, uintptr(unsafe.Pointer(&cpu)), 0, 0); err != 0 {
		return
	}
	set := make([]uint, 1+cpu/bits.UintSize)
	set[cpu/bits.UintSize] = 1 << (cpu % bits.UintSize)
	syscall.RawSyscall(syscall.SYS_SCHED_SETAFFINITY, 0, uintptr(len(set)*bits.UintSize/8), uintptr(unsafe.Pointer(&set[0])))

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
