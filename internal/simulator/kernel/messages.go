//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

// Handlers of the calls that send and receive with an address, flags or control messages.

func (k *Kernel) callRecvfrom(a Args) (int, error) {
	r, family, _, err := k.receive(int(a.A), memory(a.B, a.C), int(a.D))
	if err != nil {
		return 0, err
	}
	k.closeRights(r.rights)
	r.giveSender(family, (*byte)(pointer(a.E)), (*uint32)(pointer(a.F)))
	return r.length(int(a.D)), nil
}

// receive reads from a socket. It also returns its family, and whether it wants credentials.
func (k *Kernel) receive(fd int, p []byte, flags int) (r received, family int, credentials bool, err error) {
	d, err := k.getSocket(fd)
	defer k.unlock()
	if err != nil {
		return r, 0, false, err
	}
	r, err = d.receive(p, flags)
	return r, d.family, d.unix() && d.options[passCredentials] != 0, err
}

// length is what a call returns: with MSG_TRUNC the length that the datagram had.
func (r *received) length(flags int) int {
	if flags&syscall.MSG_TRUNC != 0 {
		return r.whole
	}
	return r.n
}

// giveSender stores who has sent the data. TCP and a unix socket without a name leave it empty.
func (r *received) giveSender(family int, p *byte, size *uint32) {
	if family == syscall.AF_NETLINK {
		giveAddr(netlinkKernel, family, p, size)
	} else if r.from != (Addr{}) {
		giveAddr(r.from, family, p, size)
	} else if size != nil {
		*size = 0
	}
}

func (k *Kernel) callSendto(a Args) (int, error) {
	var name []byte
	if a.E != 0 {
		name = memory(a.E, a.F)
	}
	return k.send(int(a.A), memory(a.B, a.C), name, int(a.D), new(control))
}

// send writes to a socket. The name is a struct sockaddr, or empty.
func (k *Kernel) send(fd int, p, name []byte, flags int, c *control) (n int, err error) {
	var to Addr
	if len(name) > 0 {
		if to, err = k.destination(name); err != nil {
			return 0, err
		}
	}
	d, err := k.getSocket(fd)
	defer k.unlock()
	if err != nil {
		return 0, err
	}
	return d.send(p, to, flags, c)
}

func (k *Kernel) callRecvmsg(a Args) (int, error) {
	return k.receiveMessage(int(a.A), (*syscall.Msghdr)(pointer(a.B)), int(a.C))
}

func (k *Kernel) receiveMessage(fd int, m *syscall.Msghdr, flags int) (int, error) {
	var b []byte
	if m.Iovlen == 1 {
		b = buffer(m.Iov, 0)
	} else {
		b = make([]byte, capacity(m.Iov, int(m.Iovlen)))
	}
	r, family, credentials, err := k.receive(fd, b, flags)
	if err != nil {
		return 0, err
	}
	if m.Iovlen != 1 {
		scatter(b[:r.n], m.Iov, int(m.Iovlen))
	}
	if m.Flags = int32(flags & syscall.MSG_CMSG_CLOEXEC); r.whole > r.n {
		m.Flags |= syscall.MSG_TRUNC
	}
	r.giveSender(family, m.Name, &m.Namelen)
	return r.length(flags), k.giveControl(m, credentials, r.rights)
}

func (k *Kernel) callSendmsg(a Args) (int, error) {
	return k.sendMessage(int(a.A), (*syscall.Msghdr)(pointer(a.B)), int(a.C))
}

func (k *Kernel) sendMessage(fd int, m *syscall.Msghdr, flags int) (int, error) {
	c, err := k.takeControl(unsafe.Slice(m.Control, m.Controllen))
	defer func() { k.closeRights(c.files) }() // unless they were sent
	if err != nil {
		return 0, err
	}
	var name []byte
	if m.Name != nil {
		name = unsafe.Slice(m.Name, m.Namelen)
	}
	return k.send(fd, contiguous(m.Iov, int(m.Iovlen)), name, flags, &c)
}

func (k *Kernel) callRecvmmsg(a Args) (int, error) {
	const waitForOne = 0x10000 // MSG_WAITFORONE
	later := bitIf(a.D&waitForOne != 0, syscall.MSG_DONTWAIT)
	return messages(a, later, k.receiveMessage)
}

func (k *Kernel) callSendmmsg(a Args) (int, error) { return messages(a, 0, k.sendMessage) }

// A multiMessage is one of several that a call receives or sends.
type multiMessage struct {
	header syscall.Msghdr
	size   uint32
}

// messages makes a call for each of several messages, with more flags after the first.
func messages(a Args, later int, one func(int, *syscall.Msghdr, int) (int, error)) (int, error) {
	flags := int(a.D)
	all := unsafe.Slice((*multiMessage)(pointer(a.B)), a.C)
	for i := range all {
		n, err := one(int(a.A), &all[i].header, flags)
		switch {
		case err != nil && i > 0:
			return i, nil
		case err != nil:
			return 0, err
		}
		all[i].size, flags = uint32(n), flags|later
	}
	return int(a.C), nil
}
