//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

// Handlers of system calls for simulated descriptors.

func (k *Kernel) callReadSocket(a Args) (int, error) {
	return k.Read(int(a.A), memory(a.B, a.C))
}

func (k *Kernel) callWriteSocket(a Args) (int, error) {
	return k.Write(int(a.A), memory(a.B, a.C))
}

func (k *Kernel) callReadv(a Args) (int, error) {
	v, count := (*syscall.Iovec)(pointer(a.B)), int(a.C)
	b := make([]byte, capacity(v, count))
	n, err := k.Read(int(a.A), b)
	scatter(b[:n], v, count)
	return n, err
}

// callWritev copies the buffers in batches: they may hold far more than one call writes.
// A batch is larger than any datagram.
func (k *Kernel) callWritev(a Args) (written int, err error) {
	for rest := unsafe.Slice((*syscall.Iovec)(pointer(a.B)), a.C); len(rest) > 0; {
		count, size := 0, 0
		for ; count < len(rest) && size <= 2*mostBuffer; count++ {
			size += int(rest[count].Len)
		}
		n, err := k.Write(int(a.A), contiguous(&rest[0], count))
		if written += n; written == 0 {
			return 0, err
		}
		if rest = rest[count:]; n < size {
			break
		}
	}
	return written, nil
}

func (k *Kernel) callCloseSocket(a Args) (int, error) {
	return 0, k.Close(int(a.A))
}

func (k *Kernel) callDupSocket(a Args) (int, error) {
	return k.Dup(int(a.A))
}

func (k *Kernel) callListen(a Args) (int, error) {
	return 0, k.Listen(int(a.A), int(int32(a.B)))
}

func (k *Kernel) callShutdown(a Args) (int, error) {
	return 0, k.Shutdown(int(a.A), int(int32(a.B)))
}

// socketFlags may be added to the type of a socket.
const socketFlags = syscall.SOCK_NONBLOCK | syscall.SOCK_CLOEXEC

func (k *Kernel) callSocket(a Args) (int, error) {
	fd, err := k.socket(int(a.A), int(a.B&^socketFlags), int(a.C))
	if err != nil {
		return 0, err
	}
	return fd, k.setFlags(fd, a.B)
}

func (k *Kernel) callSocketpair(a Args) (int, error) {
	if a.A != syscall.AF_UNIX {
		return 0, syscall.EOPNOTSUPP
	}
	fd1, fd2, err := k.Pair(int(a.B &^ socketFlags))
	if err != nil {
		return 0, err
	}
	return 0, k.giveTwo(a.D, fd1, fd2, a.B)
}

// giveTwo stores two new descriptors, and applies O_NONBLOCK and O_CLOEXEC to them.
func (k *Kernel) giveTwo(p uintptr, fd1, fd2 int, flags uintptr) error {
	*(*[2]int32)(pointer(p)) = [2]int32{int32(fd1), int32(fd2)}
	if err := k.setFlags(fd1, flags); err != nil {
		return err
	}
	return k.setFlags(fd2, flags)
}

func (k *Kernel) callAccept(a Args) (int, error) {
	a.D = 0
	return k.callAccept4(a)
}

func (k *Kernel) callAccept4(a Args) (int, error) {
	if a.D&^socketFlags != 0 {
		return 0, syscall.EINVAL
	}
	fd, from, err := k.Accept(int(a.A))
	if err != nil {
		return 0, err
	}
	if err := k.setFlags(fd, a.D); err != nil {
		return 0, err
	}
	return fd, k.giveName(fd, from, a.B, a.C)
}

func (k *Kernel) callGetsockname(a Args) (int, error) {
	local, _, err := k.Names(int(a.A))
	if err != nil && err != syscall.ENOTCONN {
		return 0, err
	}
	return 0, k.giveName(int(a.A), local, a.B, a.C)
}

func (k *Kernel) callGetpeername(a Args) (int, error) {
	_, peer, err := k.Names(int(a.A))
	if err != nil {
		return 0, err
	}
	return 0, k.giveName(int(a.A), peer, a.B, a.C)
}

// giveName stores an address in the form of the socket's family.
func (k *Kernel) giveName(fd int, name Addr, p, size uintptr) error {
	family, err := k.Option(fd, syscall.SOL_SOCKET, syscall.SO_DOMAIN)
	if err == nil {
		giveAddr(name, family, (*byte)(pointer(p)), (*uint32)(pointer(size)))
	}
	return err
}

func (k *Kernel) callFcntl(a Args) (int, error) {
	d, err := k.get(int(a.A))
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	switch a.B {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		fd := k.add(d.socket)
		k.descriptor(fd).cloexec = a.B == syscall.F_DUPFD_CLOEXEC
		return fd, nil
	case syscall.F_GETFD:
		return bitIf(d.cloexec, syscall.FD_CLOEXEC), nil
	case syscall.F_SETFD:
		d.cloexec = a.C&syscall.FD_CLOEXEC != 0
		return 0, nil
	case syscall.F_SETFL:
		d.nonblock = a.C&syscall.O_NONBLOCK != 0
		return 0, nil
	}
	n, err := 0, error(syscall.EINVAL)
	if c, ok := d.device.(interface {
		fcntl(cmd, arg int) (int, error)
	}); ok {
		n, err = c.fcntl(int(a.B), int(a.C))
	} else if a.B == syscall.F_GETFL {
		n, err = syscall.O_RDWR, nil
	}
	return n | bitIf(a.B == syscall.F_GETFL && d.nonblock, syscall.O_NONBLOCK), err
}

func bitIf(on bool, bit int) int {
	if on {
		return bit
	}
	return 0
}

func (k *Kernel) callIoctl(a Args) (int, error) {
	const fionread, fionbio, socketRequests = syscall.TIOCINQ, 0x5421, 0x89
	d, err := k.get(int(a.A))
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	counter, counts := d.device.(interface{ buffered() int })
	switch arg := (*int32)(pointer(a.C)); {
	case a.B == fionbio:
		d.nonblock = *arg != 0
	case a.B == fionread && counts:
		*arg = int32(counter.buffered())
	case d.device != nil:
		return 0, syscall.ENOTTY
	case a.B == fionread && d.listener != nil:
		return 0, syscall.EINVAL
	case a.B == fionread:
		*arg = int32(d.buffered(k.net.now()))
	case a.B>>8 == socketRequests || a.B == syscall.TIOCOUTQ:
		k.net.refuse("ioctl " + decimal(int(a.B)) + " on a socket" + caller())
		fallthrough
	default: // such as the question whether it is a terminal
		return 0, syscall.ENOTTY
	}
	return 0, nil
}

// callFstat gives the status of a simulated descriptor: its type, and a number that tells it from others.
func (k *Kernel) callFstat(a Args) (int, error) {
	d, err := k.get(int(a.A))
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	st := syscall.Stat_t{Ino: d.inode, Mode: syscall.S_IFSOCK | 0o777, Nlink: 1, Blksize: blockSize}
	if e, ok := d.device.(*pipeEnd); ok {
		st = e.status
	} else if d.device != nil {
		st.Mode = 0o600
	}
	*(*syscall.Stat_t)(pointer(a.B)) = st
	return 0, nil
}
