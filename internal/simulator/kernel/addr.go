//go:build linux

package kernel

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"syscall"
)

// An Addr says where a socket is: an IP address and a port, or the name of a unix socket.
type Addr struct {
	IP   netip.Addr
	Port uint16
	Path string
	file uint64 // the simulated number of the inode, if a unix socket has one
}

// Inet is the address that s says, such as 127.0.0.1:80 or [::1]:0.
func Inet(s string) Addr {
	a := netip.MustParseAddrPort(s)
	return Addr{IP: a.Addr(), Port: a.Port()}
}

// Unix is the address of a unix socket.
func Unix(path string) Addr { return Addr{Path: path} }

func (a Addr) String() string {
	if a.Path != "" {
		return a.Path
	}
	return netip.AddrPortFrom(a.IP, a.Port).String()
}

// parseAddr reads a struct sockaddr.
func parseAddr(b []byte) (Addr, error) {
	if len(b) < 2 {
		return Addr{}, syscall.EINVAL
	}
	switch family := binary.LittleEndian.Uint16(b); {
	case family == syscall.AF_INET && len(b) >= 8:
		ip, _ := netip.AddrFromSlice(b[4:8])
		return Addr{IP: ip, Port: binary.BigEndian.Uint16(b[2:])}, nil
	case family == syscall.AF_INET6 && len(b) >= 24:
		ip, _ := netip.AddrFromSlice(b[8:24])
		return Addr{IP: ip.Unmap(), Port: binary.BigEndian.Uint16(b[2:])}, nil
	case family == syscall.AF_NETLINK:
		return Addr{}, nil
	case family == syscall.AF_UNIX:
		name := b[2:]
		if end := bytes.IndexByte(name, 0); end > 0 { // one that begins with a zero byte is abstract, and may have more
			name = name[:end]
		}
		return Addr{Path: string(name)}, nil
	case family == syscall.AF_INET || family == syscall.AF_INET6:
		return Addr{}, syscall.EINVAL
	}
	return Addr{}, syscall.EAFNOSUPPORT
}

// appendSockaddr appends a to an empty buffer, as a struct sockaddr of a family.
func (a Addr) appendSockaddr(b []byte, family int) []byte {
	switch family {
	case syscall.AF_INET:
		b = append(b, make([]byte, syscall.SizeofSockaddrInet4)...)
		if a.IP.Is4() {
			ip := a.IP.As4()
			copy(b[4:], ip[:])
		}
		binary.BigEndian.PutUint16(b[2:], a.Port)
	case syscall.AF_INET6:
		b = append(b, make([]byte, syscall.SizeofSockaddrInet6)...)
		if a.IP.IsValid() {
			ip := a.IP.As16()
			copy(b[8:], ip[:])
		}
		binary.BigEndian.PutUint16(b[2:], a.Port)
	case syscall.AF_NETLINK:
		b = append(b, make([]byte, syscall.SizeofSockaddrNetlink)...)
		binary.LittleEndian.PutUint32(b[4:], uint32(bitIf(a != netlinkKernel, netlinkID)))
	default:
		b = append(b, 0, 0)
		if b = append(b, a.Path...); a.named() {
			b = append(b, 0)
		}
	}
	binary.LittleEndian.PutUint16(b, uint16(family))
	return b
}
