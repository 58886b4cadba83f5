//go:build linux

package kernel

import "syscall"

// fileRows are the calls for files, directories and mappings.
var fileRows = []row{
	{name: "openat", support: simulated, cost: 2000, call: opens(1, (*Kernel).callOpenat)},
	{name: "memfd_create", support: simulated, cost: 2000, call: opens(1, (*Kernel).callMemfdCreate)},
	{name: "newfstatat", support: simulated, cost: 800, call: (*Kernel).callFstatat},
	{name: "statx", support: simulated, cost: 800, call: (*Kernel).callStatx},
	{name: "faccessat", support: simulated, cost: 800, call: (*Kernel).callFaccessat},
	{name: "faccessat2", support: simulated, cost: 800, call: (*Kernel).callFaccessat2},
	{name: "readlinkat", support: simulated, cost: 800, call: (*Kernel).callReadlinkat},
	{name: "getdents64", support: simulated, cost: 3000, call: (*Kernel).callGetdents64, socket: fails(syscall.ENOTDIR)},
	{name: "chdir", support: simulated, cost: 800, call: movesCWD((*Kernel).callChdir)},
	{name: "fchdir", support: simulated, cost: 300, call: movesCWD((*Kernel).callFchdir), socket: fails(syscall.ENOTDIR)},
	{name: "getcwd", support: simulated, cost: 400, call: (*Kernel).callGetcwd},
	{name: "statfs", support: simulated, cost: 800, call: (*Kernel).callStatfs},
	{name: "fstatfs", support: simulated, cost: 400, call: (*Kernel).callStatfs, socket: fails(syscall.ENOSYS)},
	{name: "flock", support: simulated, cost: 400, call: (*Kernel).callFlock, socket: fails(nil)},
	{name: "umask", support: harmless},

	{name: "unlinkat", support: simulated, cost: 8000, call: (*Kernel).callUnlinkat},
	{name: "mkdirat", support: simulated, cost: 8000, call: (*Kernel).callMkdirat},
	{name: "mknodat", support: simulated, cost: 8000, call: (*Kernel).callMknodat},
	{name: "renameat", support: simulated, cost: 8000, call: (*Kernel).callRenameat},
	{name: "renameat2", support: simulated, cost: 8000, call: (*Kernel).callRenameat2},
	{name: "linkat", support: simulated, cost: 8000, call: (*Kernel).callLinkat},
	{name: "symlinkat", support: simulated, cost: 8000, call: (*Kernel).callSymlinkat},

	{name: "fchmod", support: simulated, cost: 1000, call: (*Kernel).callChangeOpen, socket: fails(nil)},
	{name: "fchmodat", support: simulated, cost: 1500, call: (*Kernel).callFchmodat},
	{name: "fchmodat2", support: simulated, cost: 1500, call: (*Kernel).callFchmodat2},
	{name: "fchown", support: simulated, cost: 1000, call: (*Kernel).callFchown, socket: fails(nil)},
	{name: "fchownat", support: simulated, cost: 1500, call: (*Kernel).callFchownat},
	{name: "utimensat", support: simulated, cost: 1500, call: (*Kernel).callUtimensat},

	{name: "getxattr", support: simulated, cost: 800, call: looks(followed)},
	{name: "lgetxattr", support: simulated, cost: 800, call: looks(unfollowed)},
	{name: "fgetxattr", support: harmless, cost: 400, socket: fails(syscall.ENODATA)},
	{name: "listxattr", support: simulated, cost: 800, call: listsAttributes(looks(followed))},
	{name: "llistxattr", support: simulated, cost: 800, call: listsAttributes(looks(unfollowed))},
	{name: "flistxattr", support: simulated, cost: 400, call: listsAttributes((*Kernel).callReal), socket: fails(nil)},
	{name: "setxattr", support: simulated, cost: 1500, call: changes(0)},
	{name: "lsetxattr", support: simulated, cost: 1500, call: changes(atSymlinkNofollow)},
	{name: "fsetxattr", support: simulated, cost: 1000, call: (*Kernel).callChangeOpen, socket: fails(syscall.EPERM)},
	{name: "removexattr", support: simulated, cost: 1500, call: changes(0)},
	{name: "lremovexattr", support: simulated, cost: 1500, call: changes(atSymlinkNofollow)},
	{name: "fremovexattr", support: simulated, cost: 1000, call: (*Kernel).callChangeOpen, socket: fails(syscall.EPERM)},

	{name: "inotify_init1", support: simulated, cost: 2000, call: opens(1, (*Kernel).callInotifyInit1)},
	{name: "inotify_add_watch", support: simulated, cost: 1500, call: (*Kernel).callInotifyAddWatch, socket: locked((*Kernel).callInotifyAddWatch)},
	{name: "inotify_rm_watch", support: simulated, cost: 1000, call: (*Kernel).callInotifyRmWatch, socket: locked((*Kernel).callInotifyRmWatch)},

	{name: "ftruncate", support: simulated, cost: 3000, call: (*Kernel).callFtruncate, socket: fails(syscall.EINVAL)},
	{name: "truncate", support: simulated, cost: 4000, call: (*Kernel).callTruncate},
	{name: "fallocate", support: simulated, cost: 5000, call: (*Kernel).callFallocate, socket: fails(syscall.ESPIPE)},
	{name: "fadvise64", support: harmless, cost: 300, socket: fails(syscall.ESPIPE)},
	{name: "readahead", support: harmless, cost: 300, socket: fails(syscall.EINVAL)},
	{name: "sync_file_range", support: harmless, cost: 1000, socket: fails(syscall.ESPIPE)},

	// These also wait for the disk.
	{name: "fsync", support: simulated, cost: 1000, call: (*Kernel).callSync, socket: fails(syscall.EINVAL)},
	{name: "fdatasync", support: simulated, cost: 1000, call: (*Kernel).callSync, socket: fails(syscall.EINVAL)},
	{name: "sync", support: simulated, cost: 1000, call: (*Kernel).callSyncAll},
	{name: "syncfs", support: simulated, cost: 1000, call: (*Kernel).callSyncfs, socket: fails(nil)},
	{name: "msync", support: simulated, cost: 1000, call: (*Kernel).callMsync},

	{name: "mmap", support: simulated, cost: 2000, call: (*Kernel).callMmap},
	{name: "munmap", support: simulated, cost: 3000, call: (*Kernel).callMunmap},
	{name: "mremap", support: simulated, cost: 3000, call: (*Kernel).callMremap},
	{name: "mprotect", support: simulated, cost: 1000, call: (*Kernel).callMprotect},
	{name: "madvise", support: harmless, cost: 1000},
	{name: "mincore", support: harmless, cost: 1000, varies: true},
	{name: "mlock", support: harmless, cost: 1000},
	{name: "mlock2", support: harmless, cost: 1000},
	{name: "munlock", support: harmless, cost: 1000},
	{name: "mlockall", support: harmless, cost: 1000},
	{name: "munlockall", support: harmless, cost: 1000},
}
