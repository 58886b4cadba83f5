//go:build linux

package kernel

import "syscall"

// Handlers of system calls for simulated descriptors.

func (k *Kernel) callReadSocket(a Args) (int, error) {
	return k.Read(int(a.A), memory(a.B, a.C))
}

func (k *Kernel) callWriteSocket(a Args) (int, error) {
	return k.Write(int(a.A), memory(a.B, a.C))
}

func (k *Kernel) callWritev(a Args) (int, error) {
	return k.Write(int(a.A), gather((*syscall.Iovec)(pointer(a.B)), int(a.C)))
}

func (k *Kernel) callCloseSocket(a Args) (int, error) {
	return 0, k.Close(int(a.A))
}

func (k *Kernel) callDupSocket(a Args) (int, error) {
	return k.Dup(int(a.A))
}

func (k *Kernel) callIoctl(a Args) (int, error) {
	return 0, syscall.ENOTTY
}

func (k *Kernel) callListen(a Args) (int, error) {
	return 0, k.Listen(int(a.A), int(int32(a.B)))
}

func (k *Kernel) callAccept(a Args) (int, error) {
	return k.accept(a, 0)
}

func (k *Kernel) callAccept4(a Args) (int, error) {
	return k.accept(a, int(a.D))
}

func (k *Kernel) callShutdown(a Args) (int, error) {
	return 0, k.Shutdown(int(a.A), int(a.B))
}

func (k *Kernel) callRecvmsg(a Args) (int, error) {
	return k.receiveMessage(int(a.A), (*syscall.Msghdr)(pointer(a.B)), int(a.C))
}

func (k *Kernel) callSendmsg(a Args) (int, error) {
	return k.sendMessage(int(a.A), (*syscall.Msghdr)(pointer(a.B)), int(a.C))
}

func (k *Kernel) callRecvmmsg(a Args) (int, error) {
	return k.messages(a, k.receiveMessage)
}

func (k *Kernel) callSendmmsg(a Args) (int, error) {
	return k.messages(a, k.sendMessage)
}

func (k *Kernel) callSocket(a Args) (int, error) {
	fd, err := k.Socket(int(a.A), int(a.B)&0xf)
	if err == nil {
		err = k.SetNonblock(fd, a.B&syscall.SOCK_NONBLOCK != 0)
	}
	return fd, err
}

func (k *Kernel) callSocketpair(a Args) (int, error) {
	fd1, fd2, err := k.Pair(int(a.B) & 0xf)
	return 0, k.giveTwo(a.D, fd1, fd2, a.B&syscall.SOCK_NONBLOCK != 0, err)
}

func (k *Kernel) callPipe2(a Args) (int, error) {
	fd1, fd2, err := k.Pipe()
	return 0, k.giveTwo(a.A, fd1, fd2, a.B&syscall.O_NONBLOCK != 0, err)
}

// giveTwo stores two new descriptors.
func (k *Kernel) giveTwo(p uintptr, fd1, fd2 int, nonblock bool, err error) error {
	if err != nil {
		return err
	}
	*(*[2]int32)(pointer(p)) = [2]int32{int32(fd1), int32(fd2)}
	if err := k.SetNonblock(fd1, nonblock); err != nil {
		return err
	}
	return k.SetNonblock(fd2, nonblock)
}

func (k *Kernel) accept(a Args, flags int) (int, error) {
	fd, from, err := k.Accept(int(a.A))
	if err != nil {
		return 0, err
	}
	if err := k.SetNonblock(fd, flags&syscall.SOCK_NONBLOCK != 0); err != nil {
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
	if err == nil && p != 0 && size != 0 {
		giveAddr(name, family, (*byte)(pointer(p)), (*uint32)(pointer(size)))
	}
	return err
}

func (k *Kernel) callGetsockopt(a Args) (int, error) {
	v, err := k.Option(int(a.A), int(a.B), int(a.C))
	if size := (*uint32)(pointer(a.E)); err == nil && *size >= 4 {
		*(*int32)(pointer(a.D)), *size = int32(v), 4
	}
	return 0, err
}

// callSetsockopt keeps the first number of an option. SO_LINGER has two: whether
// to linger, and how long.
func (k *Kernel) callSetsockopt(a Args) (int, error) {
	v := 1
	if a.E >= 4 {
		v = int(*(*int32)(pointer(a.D)))
	}
	if a.B == syscall.SOL_SOCKET && a.C == syscall.SO_LINGER && a.E >= 8 {
		if l := (*syscall.Linger)(pointer(a.D)); l.Onoff == 0 {
			v = -1
		} else {
			v = int(l.Linger)
		}
	}
	return 0, k.SetOption(int(a.A), int(a.B), int(a.C), v)
}

func (k *Kernel) callReadv(a Args) (int, error) {
	v, count := (*syscall.Iovec)(pointer(a.B)), int(a.C)
	b := make([]byte, capacity(v, count))
	n, err := k.Read(int(a.A), b)
	scatter(b[:n], v, count)
	return n, err
}

func (k *Kernel) callRecvfrom(a Args) (int, error) {
	n, whole, from, err := k.Receive(int(a.A), memory(a.B, a.C), int(a.D))
	if err != nil {
		return 0, err
	}
	if a.D&syscall.MSG_TRUNC != 0 {
		n = whole
	}
	return n, k.giveName(int(a.A), from, a.E, a.F)
}

func (k *Kernel) callSendto(a Args) (int, error) {
	var to Addr
	if a.E != 0 {
		var err error
		if to, err = k.destination(memory(a.E, a.F)); err != nil {
			return 0, err
		}
	}
	return k.Send(int(a.A), memory(a.B, a.C), to)
}

func (k *Kernel) callFcntl(a Args) (int, error) {
	fd := int(a.A)
	switch a.B {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return k.Dup(fd)
	case syscall.F_SETFL:
		return 0, k.SetNonblock(fd, a.C&syscall.O_NONBLOCK != 0)
	case syscall.F_GETFL:
		nonblock, err := k.Nonblock(fd)
		if nonblock {
			return syscall.O_RDWR | syscall.O_NONBLOCK, err
		}
		return syscall.O_RDWR, err
	case syscall.F_GETFD, syscall.F_SETFD:
		return 0, nil
	}
	return 0, syscall.EINVAL
}

func (k *Kernel) callFstat(a Args) (int, error) {
	family, err := k.Option(int(a.A), syscall.SOL_SOCKET, syscall.SO_DOMAIN)
	if err != nil {
		return 0, err
	}
	mode := uint32(syscall.S_IFSOCK)
	if family == 0 {
		mode = syscall.S_IFIFO
	}
	giveStat(a.B, mode)
	return 0, nil
}
