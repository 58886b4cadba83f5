//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

func (k *Kernel) receiveMessage(fd int, m *syscall.Msghdr, flags int) (int, error) {
	b := make([]byte, capacity(m.Iov, int(m.Iovlen)))
	n, whole, from, err := k.Receive(fd, b, flags)
	if err != nil {
		return 0, err
	}
	scatter(b[:n], m.Iov, int(m.Iovlen))
	if m.Controllen, m.Flags = 0, 0; whole > n {
		m.Flags = syscall.MSG_TRUNC
	}
	family, err := k.Option(fd, syscall.SOL_SOCKET, syscall.SO_DOMAIN)
	giveAddr(from, family, m.Name, &m.Namelen)
	return n, err
}

// sendMessage sends one without what is beside its data, which may be missing,
// unless that is open files.
func (k *Kernel) sendMessage(fd int, m *syscall.Msghdr, _ int) (int, error) {
	if m.Controllen >= syscall.SizeofCmsghdr {
		c := (*syscall.Cmsghdr)(unsafe.Pointer(m.Control))
		if c.Level == syscall.SOL_SOCKET && c.Type == syscall.SCM_RIGHTS {
			k.net.refuse("open files in messages")
			return 0, syscall.EOPNOTSUPP
		}
	}
	var to Addr
	if m.Name != nil && m.Namelen > 0 {
		var err error
		if to, err = k.destination(unsafe.Slice(m.Name, int(m.Namelen))); err != nil {
			return 0, err
		}
	}
	return k.Send(fd, gather(m.Iov, int(m.Iovlen)), to)
}

// A multiMessage is one of several that a call receives or sends.
type multiMessage struct {
	header syscall.Msghdr
	size   uint32
}

// messages makes a call for several messages. It waits for the first one only.
func (k *Kernel) messages(a Args, one func(int, *syscall.Msghdr, int) (int, error)) (int, error) {
	m, flags := pointer(a.B), int(a.D)
	for i := 0; i < int(a.C); i++ {
		v := (*multiMessage)(m)
		n, err := one(int(a.A), &v.header, flags)
		if i > 0 && err != nil {
			return i, nil
		}
		if err != nil {
			return 0, err
		}
		v.size = uint32(n)
		m = unsafe.Add(m, unsafe.Sizeof(*v))
		flags |= syscall.MSG_DONTWAIT
	}
	return int(a.C), nil
}
