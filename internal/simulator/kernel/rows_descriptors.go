//go:build linux

package kernel

import "syscall"

// descriptorRows are the calls for descriptors of any kind.
var descriptorRows = []row{
	{name: "read", support: simulated, cost: 500, call: (*Kernel).callRead, socket: (*Kernel).callReadSocket},
	{name: "write", support: simulated, cost: 1500, call: (*Kernel).callWriteFile, socket: (*Kernel).callWriteSocket},
	{name: "readv", support: simulated, cost: 600, call: (*Kernel).callRead, socket: (*Kernel).callReadv},
	{name: "writev", support: simulated, cost: 1800, call: (*Kernel).callChange, socket: (*Kernel).callWritev},
	{name: "pread64", support: simulated, cost: 500, call: (*Kernel).callRead, socket: fails(syscall.ESPIPE)},
	{name: "pwrite64", support: simulated, cost: 1500, call: (*Kernel).callChange, socket: fails(syscall.ESPIPE)},
	{name: "preadv", support: simulated, cost: 600, call: (*Kernel).callRead, socket: fails(syscall.ESPIPE)},
	{name: "pwritev", support: simulated, cost: 1800, call: (*Kernel).callChange, socket: fails(syscall.ESPIPE)},
	{name: "preadv2", support: simulated, cost: 600, call: withFlags(syscall.SYS_READV, syscall.SYS_PREADV)},
	{name: "pwritev2", support: simulated, cost: 1800, call: withFlags(syscall.SYS_WRITEV, syscall.SYS_PWRITEV)},
	{name: "lseek", support: simulated, cost: 100, call: (*Kernel).callLseek, socket: fails(syscall.ESPIPE)},
	{name: "close", support: simulated, cost: 500, call: (*Kernel).callCloseFile, socket: (*Kernel).callCloseSocket},
	{name: "dup", support: simulated, cost: 200, call: opens(1, (*Kernel).callDup), socket: opens(1, (*Kernel).callDupSocket)},
	{name: "dup3", support: simulated, cost: 200, call: (*Kernel).callDup3, socket: locked((*Kernel).callDup3)},
	{name: "fcntl", support: simulated, cost: 150, call: duplicates((*Kernel).callFcntlFile), socket: duplicates((*Kernel).callFcntl)},
	{name: "ioctl", support: simulated, cost: 200, call: (*Kernel).callIoctlFile, socket: (*Kernel).callIoctl},
	{name: "fstat", support: simulated, cost: 300, call: (*Kernel).callFstatFile, socket: (*Kernel).callFstat},
	{name: "pipe2", support: simulated, cost: 2000, call: opens(2, (*Kernel).callPipe2)},

	{name: "sendfile", support: simulated, cost: 1000, call: unlocked((*Kernel).callSendfile)},
	{name: "splice", support: simulated, cost: 1000, call: unlocked((*Kernel).callSplice)},
	{name: "copy_file_range", support: simulated, cost: 3000, call: unlocked((*Kernel).callCopyFileRange)},
}
