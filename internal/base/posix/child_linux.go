package posix

import "syscall"

// Child returns the attributes of a process that leads a new process group, so that its own children can be killed with
// it. On Linux it also gets a signal when this process dies, even if it hangs.
func Child(orphaned syscall.Signal) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: orphaned}
}
