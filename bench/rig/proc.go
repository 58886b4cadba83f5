package rig

import (
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"
)

// ChildrenCPU is the CPU time of all children that have been waited for, and of theirs.
func ChildrenCPU() time.Duration {
	var u syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_CHILDREN, &u) // fails for other arguments only
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// Reap waits for all children that have ended. In the first process of a PID namespace those include
// orphans, whose time then counts as that of its children.
func Reap() {
	for {
		if pid, _ := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); pid <= 0 {
			return
		}
	}
}

// Running returns the processes whose program is wanted. A program is the path of its
// file.
func Running(wanted func(program string) bool) (pids []int) {
	paths, _ := filepath.Glob("/proc/[0-9]*/exe") // the pattern is good
	for _, exe := range paths {
		if program, err := os.Readlink(exe); err == nil && wanted(program) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(exe)))
			pids = append(pids, pid)
		}
	}
	return pids
}
