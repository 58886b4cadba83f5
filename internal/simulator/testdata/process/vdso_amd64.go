package process

import "syscall"

// gettimeofday jumps into package syscall, as that of golang.org/x/sys/unix does.
//
//go:noescape
func gettimeofday(tv *syscall.Timeval) (err syscall.Errno)
