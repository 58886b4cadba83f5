//go:build linux

package kernel

import "syscall"

// descriptorRows are the calls for descriptors of any kind.
var descriptorRows = []row{
	{name: "read", support: simulated, cost: 500, call: (*Kernel).callReadFile, socket: (*Kernel).callReadSocket},
	{name: "write", support: simulated, cost: 1500, call: (*Kernel).callWrite, socket: (*Kernel).callWriteSocket},
	{name: "readv", support: harmless, cost: 600, socket: (*Kernel).callReadv},
	{name: "writev", support: simulated, cost: 1800, call: (*Kernel).callChange, socket: (*Kernel).callWritev},
	{name: "pread64", support: harmless, cost: 500, socket: fails(syscall.ESPIPE)},
	{name: "pwrite64", support: simulated, cost: 1500, call: (*Kernel).callChange, socket: fails(syscall.ESPIPE)},
	{name: "preadv", support: harmless, cost: 600, socket: fails(syscall.ESPIPE)},
	{name: "pwritev", support: simulated, cost: 1800, call: (*Kernel).callChange, socket: fails(syscall.ESPIPE)},
	{name: "lseek", support: simulated, cost: 100, call: (*Kernel).callLseek, socket: fails(syscall.ESPIPE)},
	{name: "close", support: simulated, cost: 500, call: (*Kernel).callCloseFile, socket: (*Kernel).callCloseSocket},
	{name: "dup", support: simulated, cost: 200, call: (*Kernel).callDup, socket: (*Kernel).callDupSocket},
	{name: "dup3", support: simulated, cost: 200, call: (*Kernel).callDup, socket: fails(syscall.ENOSYS)},
	{name: "fcntl", support: simulated, cost: 150, call: (*Kernel).callFcntlFile, socket: (*Kernel).callFcntl},
	{name: "ioctl", support: harmless, cost: 200, socket: (*Kernel).callIoctl},
	{name: "fstat", support: simulated, cost: 300, call: (*Kernel).callFstatFile, socket: (*Kernel).callFstat},
	{name: "pipe2", support: simulated, cost: 2000, call: (*Kernel).callPipe2},

	// After EINVAL, packages net and os copy by themselves.
	{name: "sendfile", support: harmless, cost: 1000, socket: fails(syscall.EINVAL)},
	{name: "splice", support: harmless, cost: 1000, socket: fails(syscall.EINVAL)},
	{name: "copy_file_range", support: simulated, cost: 3000, call: (*Kernel).callCopyRange, socket: fails(syscall.EINVAL)},
}
