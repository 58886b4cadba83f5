//go:build !linux

package posix

import "syscall"

// Child is [OwnGroup]. Only Linux can send a process a signal when its parent dies.
func Child(syscall.Signal) *syscall.SysProcAttr { return OwnGroup() }
