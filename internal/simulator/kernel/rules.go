//go:build linux

package kernel

import (
	"net/netip"
	"syscall"
)

// This file has the rules of Linux that the sockets of machines and those of nodes share. Module runtime has a copy,
// so the file uses nothing else of its package. After a change, run go generate ./internal/structure.

// firstEphemeral is the lowest port that Linux gives to a socket that asks for none.
const firstEphemeral = 32768

// longestDatagram returns how many bytes a UDP datagram to an address holds.
func longestDatagram(to netip.Addr) int {
	if to.Is4() {
		return 65507
	}
	return 65527
}

// A tcpEnd is what one end of a TCP connection knows of it.
type tcpEnd struct {
	sentFIN  bool
	gotFIN   bool // before any reset
	isBroken bool
	timedOut bool // that has broken it, and no reset
	isTold   bool // a call has reported that it is broken
}

// isOver reports whether the connection is broken or finished by both ends. A shutdown then fails with ENOTCONN.
func (c tcpEnd) isOver() bool { return c.isBroken || c.sentFIN && c.gotFIN }

// failure returns the error of a broken connection, until a call has reported it. From then on a read gets EOF, and a
// write EPIPE. A read reports nothing while there is data, or after a FIN.
func (c tcpEnd) failure() error {
	switch {
	case !c.isBroken || c.isTold:
		return nil
	case c.timedOut:
		return syscall.ETIMEDOUT
	case c.gotFIN:
		return syscall.EPIPE
	}
	return syscall.ECONNRESET
}

// mayWrite reports whether a write can succeed, even an empty one.
func (c tcpEnd) mayWrite() bool { return !c.isBroken && !c.sentFIN }

// A binding is the IP address of a socket. An unspecified one stands for all addresses of the machine.
type binding struct {
	ip     netip.Addr
	v6only bool
}

// hears reports whether the socket gets what comes by a version of IP.
func (b binding) hears(v4 bool) bool {
	if b.ip.Is4() {
		return v4
	}
	return !v4 || b.ip.IsUnspecified() && !b.v6only
}

// receives reports whether the socket gets what is sent to its port at an address of the machine.
func (b binding) receives(to netip.Addr) bool {
	return b.ip == to || b.ip.IsUnspecified() && b.hears(to.Is4())
}

// overlaps reports whether two sockets have an address in common, so that they cannot have the same port.
func (b binding) overlaps(o binding) bool {
	shareVersion := b.hears(true) && o.hears(true) || b.hears(false) && o.hears(false)
	return shareVersion && (b.ip == o.ip || b.ip.IsUnspecified() || o.ip.IsUnspecified())
}

// route returns the addresses of a packet that the socket sends to an address, on the machine whose address is own.
// What comes from a loopback address never leaves the machine.
func (b binding) route(own, to netip.Addr) (source, destination netip.Addr, err error) {
	isBound := b.ip.IsValid() && !b.ip.IsUnspecified()
	switch {
	case !to.IsUnspecified():
	case isBound && b.ip.Is4() && to.Is4():
		to = b.ip
	default:
		to = loopback(to)
	}
	switch {
	case isBound:
		source = b.ip
	case to.IsLoopback() || to.Is6():
		source = loopback(to)
	default:
		source = own
	}
	switch {
	case source.Is4() != to.Is4() || to.Is4() && b.v6only:
		err = syscall.ENETUNREACH
	case source.IsLoopback() && !to.IsLoopback() && to != own:
		err = syscall.EINVAL
	}
	return source, to, err
}

func loopback(like netip.Addr) netip.Addr {
	if like.Is4() {
		return netip.AddrFrom4([4]byte{127, 0, 0, 1})
	}
	return netip.IPv6Loopback()
}
