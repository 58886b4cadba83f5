//go:build go1.27

package sockets

import (
	"cmp"
	"errors"
	"math"
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// The ports that have a meaning.
const (
	usualPort     = 7000  // that of [Addr]
	firstPairPort = 65000 // for [Host.Connect], plus the number of the peer
)

// Addr returns the usual address of a node. RFC 5737 reserves its network for examples, so a library that passes it to
// the real package net reaches no machine.
func Addr(node int) netip.AddrPort { return addrOf(node, usualPort) }

func addrOf(node int, port uint16) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{192, 0, 2, byte(node + 1)}), port)
}

// nodeAt is the inverse of addrOf.
func nodeAt(a netip.AddrPort) int { return int(a.Addr().As16()[15]) - 1 }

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

// isOwn reports whether an address is one of this node.
func (h *Host) isOwn(ip netip.Addr) bool {
	return ip.IsLoopback() || ip.IsUnspecified() || ip == Addr(h.Node).Addr()
}

// resolve converts an address such as "b:80", ":80" or "192.0.2.2:80". Without a port it has that of [Addr], and
// without a host an invalid IP address. The network has to be one of the protocols, with or without a version of IP.
func (h *Host) resolve(network, address string, protocols ...string) (a netip.AddrPort, err error) {
	protocol := strings.TrimRight(network, "46")
	if !slices.Contains(protocols, protocol) || len(network) > len("tcp4") {
		return a, net.UnknownNetworkError(network)
	}
	name, service := address, strconv.Itoa(usualPort)
	if strings.Contains(address, ":") {
		if name, service, err = net.SplitHostPort(address); err != nil {
			return a, err
		}
	}
	port, err := strconv.Atoi(cmp.Or(service, "0"))
	ip, _ := netip.ParseAddr(name)
	ip = ip.Unmap()
	switch {
	case errors.Is(err, strconv.ErrSyntax):
		return a, &net.DNSError{Err: "unknown port", Name: network + "/" + service, IsNotFound: true}
	case port < 0 || port > math.MaxUint16:
		return a, &net.AddrError{Err: "invalid port", Addr: service}
	case name == "" || ip.IsValid():
	case name == "localhost":
		ip = loopback(wildcard(network))
	case uint(Number(name)) < uint(h.Nodes):
		ip = Addr(Number(name)).Addr()
	default:
		return a, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
	}
	if hasVersion := network != protocol; hasVersion && ip.IsValid() && ip.Is4() != wildcard(network).Is4() {
		if ip != netip.IPv6Unspecified() {
			return a, &net.AddrError{Err: "no suitable address found", Addr: name}
		}
		ip = netip.IPv4Unspecified()
	}
	return netip.AddrPortFrom(ip, uint16(port)), nil
}

// wildcard returns the unspecified address of the version of IP that a network prefers.
func wildcard(network string) netip.Addr {
	if strings.HasSuffix(network, "6") {
		return netip.IPv6Unspecified()
	}
	return netip.IPv4Unspecified()
}

// netAddr converts an address to the type that a network has. It returns nil for the zero value.
func netAddr(network string, a netip.AddrPort) net.Addr {
	switch {
	case a == netip.AddrPort{}:
		return nil
	case isTCP(network):
		return net.TCPAddrFromAddrPort(a)
	}
	return net.UDPAddrFromAddrPort(a)
}

func isTCP(network string) bool { return strings.HasPrefix(network, "tcp") }

// route returns the addresses of a packet that a socket sends to an address.
func (h *Host) route(b binding, to netip.AddrPort) (source netip.Addr, target netip.AddrPort, err error) {
	source, ip, err := b.route(Addr(h.Node).Addr(), to.Addr())
	target = netip.AddrPortFrom(ip, to.Port())
	if node := h.nodeAt(target); !h.isOwn(ip) && (uint(node) >= uint(h.Nodes) || ip != Addr(node).Addr()) {
		err = syscall.ENETUNREACH
	}
	return source, target, err
}

// nodeAt returns the node that has an address, as this one sees it.
func (h *Host) nodeAt(a netip.AddrPort) int {
	if a.Addr().IsLoopback() {
		return h.Node
	}
	return nodeAt(a)
}

// listen returns the endpoint of a socket that is to listen on an address.
func (h *Host) listen(protocol, network, address string) (endpoint, error) {
	a, err := h.resolve(network, address, protocol)
	if err != nil {
		return endpoint{}, opError("listen", network, nil, nil, err)
	}
	b := binding{cmp.Or(a.Addr(), wildcard(network)), strings.HasSuffix(network, "6")}
	if b.ip.IsUnspecified() && network == protocol {
		b.ip = netip.IPv6Unspecified() // which hears both versions
	}
	if a.Addr().IsUnspecified() && !b.v6only { // as an error of package net names it
		a = netip.AddrPortFrom(netip.IPv4Unspecified(), a.Port())
	}
	switch {
	case !h.isOwn(b.ip):
		err = syscall.EADDRNOTAVAIL
	case h.isTaken(network, b, a.Port()):
		err = syscall.EADDRINUSE
	}
	if err != nil {
		return endpoint{}, opError("listen", network, nil, netAddr(network, a), os.NewSyscallError("bind", err))
	}
	e := h.newEndpoint(network, b, a.Port(), netip.AddrPort{})
	if !a.Addr().IsValid() && !b.v6only { // a harness can pass this address to other nodes
		e.local = addrOf(h.Node, e.local.Port())
	}
	return e, nil
}

// isTaken reports whether another socket keeps one from having a port.
func (h *Host) isTaken(network string, b binding, port uint16) bool {
	return slices.ContainsFunc(h.bound, func(e *endpoint) bool { return e.hasPort(isTCP(network), port) && e.overlaps(b) })
}

// ephemeral returns a port that the host has not used for a long time.
func (h *Host) ephemeral(network string, b binding) uint16 {
	for {
		h.ports++
		port := uint16(firstEphemeral + (1000*h.Starts+h.ports)%(firstPairPort-firstEphemeral))
		if !h.isTaken(network, b, port) {
			return port
		}
	}
}
