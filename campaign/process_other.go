//go:build !linux

package campaign

import "syscall"

// attributes puts a process into its own process group, so that processes that it starts
// end with it.
func attributes(syscall.Signal) *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
