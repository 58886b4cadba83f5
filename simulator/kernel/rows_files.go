//go:build linux

package kernel

import "syscall"

// fileRows are the calls for files, directories and mappings.
var fileRows = []row{
	{name: "openat", support: simulated, cost: 2000, call: (*Kernel).callOpenat},
	{name: "newfstatat", support: simulated, cost: 800, call: (*Kernel).callFstatat},
	{name: "faccessat", support: simulated, cost: 800, call: looks(none)},
	{name: "faccessat2", support: simulated, cost: 800, call: looks(fourth)},
	{name: "readlinkat", support: simulated, cost: 800, call: (*Kernel).callReadlinkat},
	{name: "getdents64", support: simulated, cost: 3000, call: (*Kernel).callGetdents, socket: fails(syscall.ENOTDIR)},
	{name: "chdir", support: simulated, cost: 800, call: (*Kernel).callPath},
	{name: "fchdir", support: harmless, cost: 300},
	{name: "getcwd", support: simulated, cost: 400, call: (*Kernel).callGetcwd},
	{name: "statfs", support: simulated, cost: 800, call: (*Kernel).callStatfs},
	{name: "fstatfs", support: simulated, cost: 400, call: (*Kernel).callStatfs},
	{name: "flock", support: simulated, cost: 400, call: (*Kernel).callFlock},
	{name: "umask", support: harmless},
	{name: "memfd_create", support: harmless},

	{name: "unlinkat", support: simulated, cost: 8000, call: (*Kernel).callUnlinkat},
	{name: "mkdirat", support: simulated, cost: 8000, call: (*Kernel).callMake},
	{name: "mknodat", support: simulated, cost: 8000, call: (*Kernel).callMake},
	{name: "renameat", support: simulated, cost: 8000, call: (*Kernel).callRenameat},
	{name: "renameat2", support: simulated, cost: 8000, call: (*Kernel).callRenameat},
	{name: "linkat", support: simulated, cost: 8000, call: (*Kernel).callLinkat},
	{name: "symlinkat", support: simulated, cost: 8000, call: (*Kernel).callSymlinkat},

	{name: "fchmod", support: harmless, cost: 1000},
	{name: "fchmodat", support: simulated, cost: 1500, call: changes(none)},
	{name: "fchown", support: harmless, cost: 1000},
	{name: "fchownat", support: simulated, cost: 1500, call: changes(fifth)},
	{name: "utimensat", support: simulated, cost: 1500, call: (*Kernel).callUtimensat},

	{name: "ftruncate", support: simulated, cost: 3000, call: (*Kernel).callFtruncate, socket: fails(syscall.EINVAL)},
	{name: "truncate", support: simulated, cost: 4000, call: (*Kernel).callTruncate},
	{name: "fallocate", support: simulated, cost: 5000, call: (*Kernel).callFallocate, socket: fails(syscall.ESPIPE)},
	{name: "fadvise64", support: harmless, cost: 300, socket: fails(syscall.ESPIPE)},

	// These also wait for the disk.
	{name: "fsync", support: simulated, cost: 1000, call: (*Kernel).callSync, socket: fails(syscall.EINVAL)},
	{name: "fdatasync", support: simulated, cost: 1000, call: (*Kernel).callSync, socket: fails(syscall.EINVAL)},
	{name: "sync", support: simulated, cost: 1000, call: (*Kernel).callSyncAll},
	{name: "syncfs", support: simulated, cost: 1000, call: (*Kernel).callSyncAll},
	{name: "sync_file_range", support: harmless, cost: 1000, socket: fails(syscall.ESPIPE)},

	{name: "mmap", support: simulated, cost: 2000, call: (*Kernel).callMmap},
	{name: "munmap", support: simulated, cost: 3000, call: (*Kernel).callMunmap},
	{name: "mremap", support: simulated, cost: 3000, call: (*Kernel).callMremap},
	{name: "msync", support: simulated, cost: 1000, call: (*Kernel).callMsync},
	{name: "madvise", support: harmless, cost: 1000},
	{name: "mprotect", support: harmless, cost: 1000},
	{name: "mlock", support: harmless, cost: 1000},
	{name: "munlock", support: harmless, cost: 1000},
}
