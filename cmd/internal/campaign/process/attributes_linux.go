package process

import "syscall"

// Attributes puts a process into its own group, so that processes that it starts end with it.
// The kernel sends it a signal when the campaign dies, even if a run hangs.
func Attributes(orphaned syscall.Signal) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: orphaned}
}
