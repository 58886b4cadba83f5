//go:build linux

package kernel

import (
	"encoding/binary"
	"net/netip"
	"syscall"
)

// A netlink socket says which network interfaces there are, and which addresses
// they have. Every machine has two:
//
//	1 lo    127.0.0.1/8, ::1/128
//	2 eth0  the address of the machine, in a network of 256
type iface struct {
	name     string
	flags    uint32
	mtu      uint32
	hardware []byte
	addrs    []netip.Prefix
}

func (k *Kernel) interfaces() []iface {
	ip := k.ip.As16()
	return []iface{
		{"lo", syscall.IFF_UP | syscall.IFF_LOOPBACK | syscall.IFF_RUNNING, 65536, make([]byte, 6),
			[]netip.Prefix{netip.PrefixFrom(loopback(netip.IPv4Unspecified()), 8), netip.PrefixFrom(netip.IPv6Loopback(), 128)}},
		{"eth0", syscall.IFF_UP | syscall.IFF_BROADCAST | syscall.IFF_RUNNING | syscall.IFF_MULTICAST, 1500,
			append([]byte{2, 0}, ip[12:]...), []netip.Prefix{netip.PrefixFrom(k.ip, 24)}},
	}
}

// netlinkID is what a netlink socket is known by, in place of a port.
const netlinkID = 1

// netlinkKernel is the sender of answers, with the ID 0. The C library ignores all others.
var netlinkKernel = Addr{Path: "kernel"}

// answer puts the answer to a request into the mailbox of the socket that has sent it.
func (s *socket) answer(request []byte) (int, error) {
	if len(request) < syscall.NLMSG_HDRLEN {
		return 0, syscall.EINVAL
	}
	seq := binary.LittleEndian.Uint32(request[8:])
	var b []byte
	for i, f := range s.k.interfaces() {
		switch kind := binary.LittleEndian.Uint16(request[4:]); kind {
		case syscall.RTM_GETLINK:
			b = append(b, f.link(uint32(i+1), seq)...)
		case syscall.RTM_GETADDR:
			for _, a := range f.addrs {
				b = append(b, addressOf(a, uint32(i+1), seq)...)
			}
		case syscall.RTM_GETROUTE: // there is no gateway
		default:
			s.k.net.refuse("netlink request " + decimal(int(kind)))
			return 0, syscall.EOPNOTSUPP
		}
	}
	b = append(b, message(syscall.NLMSG_DONE, seq, make([]byte, 4))...)
	s.deliver(letter{data: b, request: callerRequest(), at: s.k.net.now()})
	return len(request), nil
}

func (f *iface) link(index, seq uint32) []byte {
	info := make([]byte, syscall.SizeofIfInfomsg)
	if f.flags&syscall.IFF_LOOPBACK != 0 {
		binary.LittleEndian.PutUint16(info[2:], syscall.ARPHRD_LOOPBACK)
	} else {
		binary.LittleEndian.PutUint16(info[2:], syscall.ARPHRD_ETHER)
	}
	binary.LittleEndian.PutUint32(info[4:], index)
	binary.LittleEndian.PutUint32(info[8:], f.flags)
	mtu := binary.LittleEndian.AppendUint32(nil, f.mtu)
	return message(syscall.RTM_NEWLINK, seq, info, attribute(syscall.IFLA_ADDRESS, f.hardware),
		attribute(syscall.IFLA_IFNAME, append([]byte(f.name), 0)), attribute(syscall.IFLA_MTU, mtu))
}

func addressOf(a netip.Prefix, index, seq uint32) []byte {
	info := make([]byte, syscall.SizeofIfAddrmsg)
	if info[0] = syscall.AF_INET6; a.Addr().Is4() {
		info[0] = syscall.AF_INET
	}
	info[1] = byte(a.Bits())
	if a.Addr().IsLoopback() {
		info[3] = syscall.RT_SCOPE_HOST
	}
	binary.LittleEndian.PutUint32(info[4:], index)
	ip := a.Addr().AsSlice()
	return message(syscall.RTM_NEWADDR, seq, info, attribute(syscall.IFA_ADDRESS, ip), attribute(syscall.IFA_LOCAL, ip))
}

// message is one with its header.
func message(kind uint16, seq uint32, parts ...[]byte) []byte {
	b := make([]byte, syscall.NLMSG_HDRLEN)
	for _, p := range parts {
		b = append(b, p...)
	}
	binary.LittleEndian.PutUint32(b, uint32(len(b)))
	binary.LittleEndian.PutUint16(b[4:], kind)
	binary.LittleEndian.PutUint16(b[6:], syscall.NLM_F_MULTI)
	binary.LittleEndian.PutUint32(b[8:], seq)
	binary.LittleEndian.PutUint32(b[12:], netlinkID)
	return b
}

// attribute is one with its header, filled up to a multiple of four bytes.
func attribute(kind uint16, value []byte) []byte {
	b := make([]byte, syscall.SizeofRtAttr, syscall.SizeofRtAttr+len(value)+3)
	binary.LittleEndian.PutUint16(b, uint16(syscall.SizeofRtAttr+len(value)))
	binary.LittleEndian.PutUint16(b[2:], kind)
	b = append(b, value...)
	for len(b)%4 != 0 {
		b = append(b, 0)
	}
	return b
}
