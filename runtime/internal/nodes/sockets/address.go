//go:build go1.26

package sockets

import (
	"net"
	"net/netip"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// The ports that have a meaning.
const (
	usualPort      = 7000  // that of [Addr]
	firstEphemeral = 32768 // as on Linux
	firstPairPort  = 65000 // for [Host.Connect], plus the number of the peer
)

// Addr returns the usual address of a node. RFC 5737 reserves its network for examples, so a library that passes it to
// the real package net reaches no machine.
func Addr(node int) netip.AddrPort { return addrOf(node, usualPort) }

func addrOf(node int, port uint16) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{192, 0, 2, byte(node + 1)}), port)
}

// nodeAt is the inverse of addrOf.
func nodeAt(a netip.AddrPort) int { return int(a.Addr().As4()[3]) - 1 }

// Number returns the node that has a name or an IP address, either of which may have a port. It returns -1 if no node
// can have it.
func Number(address string) int {
	if host, _, err := net.SplitHostPort(address); err == nil {
		address = host
	}
	ip, _ := netip.ParseAddr(address) // the zero value belongs to no node
	for node := range course.MaxNodes {
		if address == course.Name(node) || ip.Unmap() == Addr(node).Addr() {
			return node
		}
	}
	return -1
}

// resolve converts an address such as "b:80", ":80" or "192.0.2.2:80". Without a port it has that of [Addr].
func (h *Host) resolve(address string) (netip.AddrPort, error) {
	name := address
	port := uint64(usualPort)
	if strings.Contains(address, ":") {
		var digits string
		var err error
		if name, digits, err = net.SplitHostPort(address); err != nil {
			return netip.AddrPort{}, err
		}
		if port, err = strconv.ParseUint(digits, 10, 16); err != nil {
			return netip.AddrPort{}, &net.AddrError{Err: "invalid port", Addr: address}
		}
	}
	node := Number(name)
	ip, _ := netip.ParseAddr(name)
	if name == "" || name == "localhost" || ip.IsLoopback() || ip.IsUnspecified() {
		node = h.Node
	}
	if node < 0 || node >= h.Nodes {
		return netip.AddrPort{}, &net.DNSError{Err: "no such node", Name: name, IsNotFound: true}
	}
	return addrOf(node, uint16(port)), nil
}

// bind returns the port on which to listen, given the sockets that have one.
func bind[S any](h *Host, address string, bound map[uint16]S) (uint16, error) {
	a, err := h.resolve(address)
	_, isTaken := bound[a.Port()]
	switch {
	case err != nil:
		return 0, err
	case nodeAt(a) != h.Node:
		return 0, errNotOwn
	case isTaken:
		return 0, errInUse
	case a.Port() == 0:
		return ephemeral(h, bound), nil
	}
	return a.Port(), nil
}

// ephemeral returns a port that the host has not used for a long time.
func ephemeral[S any](h *Host, bound map[uint16]S) uint16 {
	for {
		h.ports++
		port := uint16(firstEphemeral + (1000*h.Starts+h.ports)%(firstPairPort-firstEphemeral))
		if _, isTaken := bound[port]; !isTaken {
			return port
		}
	}
}
