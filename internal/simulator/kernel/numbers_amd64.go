//go:build linux

package kernel

import "syscall"

// System calls that package syscall has no name for, or another one than on arm64.
const (
	sysFstatat       = syscall.SYS_NEWFSTATAT
	sysGetrandom     = 318
	sysMemfd         = 319
	sysRenameat2     = 316
	sysPidfdOpen     = 434
	sysSendmmsg      = 307
	sysCopyFileRange = 326
)
