package runtime

import (
	"internal/goarch"
	simabi "internal/runtime"
	"internal/runtime/syscall/linux"
	"unsafe"
)

const (
	simSysChdir = 80*goarch.IsAmd64 + 49*goarch.IsArm64
	simSysFcntl = 72*goarch.IsAmd64 + 25*goarch.IsArm64
	simSysFlock = 73*goarch.IsAmd64 + 32*goarch.IsArm64

	simReadWrite = 2 // O_RDWR
	simMapShared = 1
)

// simRetakeAll makes a fork use the copies of its snapshot's files.
func simRetakeAll(s *simabi.Snapshot) (errno uintptr) {
	k, p := simSnapshot.kernel, &s.Processes[simCluster.machine]
	if k != nil {
		k.Renumber(s.Device, s.Copies[:s.Copied])
	}
	handles := s.Handles[p.From:p.To]
	for i := 0; i < len(handles) && errno == 0; i++ {
		h, twin := &handles[i], int32(-1)
		if k != nil && h.Kind == simabi.HandleDescriptor {
			twin = k.Twin(h.FD, handles[:i])
		}
		if twin >= 0 {
			errno = simTry(simSysDup3, uintptr(twin), uintptr(h.FD), uintptr(h.Flags&_O_CLOEXEC))
		} else {
			errno = simRetake(h, uintptr(unsafe.Pointer(&s.Names[h.Name])))
		}
	}
	return errno
}

// simRetake makes a handle refer to the file whose name is at an address.
func simRetake(h *simabi.Handle, name uintptr) (errno uintptr) {
	const lockOnce, setLock, setOFDLock = 4, 6, 37
	switch h.Kind {
	case simabi.HandleDescriptor:
		return simReopen(h, name)
	case simabi.HandleMapping:
		return simRemap(h, name)
	case simabi.HandleDirectory:
		return simTry(simSysChdir, name, 0, 0)
	case simabi.HandleFlock:
		return simTry(simSysFlock, uintptr(h.FD), uintptr(h.Flags|lockOnce), 0)
	case simabi.HandleLock:
		return simRelock(h, setLock)
	}
	return simRelock(h, setOFDLock)
}

func simTry(trap, a, b, c uintptr) (errno uintptr) {
	_, _, errno = linux.Syscall6(trap, a, b, c, 0, 0, 0)
	return errno
}

func simOpen(name, flags uintptr) (fd, errno uintptr) {
	const cwd = ^uintptr(99)
	fd, _, errno = linux.Syscall6(linux.SYS_OPENAT, cwd, name, flags, 0, 0, 0)
	return fd, errno
}

func simReopen(h *simabi.Handle, name uintptr) uintptr {
	fd, errno := simOpen(name, uintptr(h.Flags))
	if errno != 0 {
		return errno
	}
	if h.Offset != 0 {
		errno = simTry(simSysLseek, fd, uintptr(h.Offset), 0)
	}
	if errno == 0 {
		errno = simTry(simSysDup3, fd, uintptr(h.FD), uintptr(h.Flags&_O_CLOEXEC))
	}
	closefd(int32(fd))
	return errno
}

func simRemap(h *simabi.Handle, name uintptr) uintptr {
	fd, errno := simOpen(name, simReadWrite) // the program may yet call mprotect
	if errno != 0 {
		return errno
	}
	const sysMmap = 9*goarch.IsAmd64 + 222*goarch.IsArm64
	_, _, errno = linux.Syscall6(sysMmap, uintptr(h.Address), uintptr(h.Size), uintptr(h.Flags), simMapShared|_MAP_FIXED, fd, uintptr(h.Offset))
	closefd(int32(fd))
	return errno
}

func simRelock(h *simabi.Handle, command uintptr) uintptr {
	lock := struct {
		kind, whence  int16
		start, length int64
		pid           int32
	}{kind: int16(h.Flags), start: h.Offset, length: h.Size}
	return simTry(simSysFcntl, uintptr(h.FD), command, uintptr(unsafe.Pointer(&lock))) // the system stack does not move
}
