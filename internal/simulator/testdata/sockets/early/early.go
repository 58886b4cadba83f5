// Package early makes a socket before package os is initialized: it imports so little
// that it is initialized first.
package early

import "syscall"

var Socket, _ = syscall.Socket(syscall.AF_UNIX, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC, 0)
