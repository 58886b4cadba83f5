//go:build linux

package kernel

import "syscall"

// System calls that package syscall has no name for, or another one than on amd64.
const (
	sysFstatat       = syscall.SYS_FSTATAT
	sysGetrandom     = syscall.SYS_GETRANDOM
	sysMemfd         = syscall.SYS_MEMFD_CREATE
	sysRenameat2     = syscall.SYS_RENAMEAT2
	sysPidfdOpen     = 434
	sysSendmmsg      = syscall.SYS_SENDMMSG
	sysCopyFileRange = 285
)
