//go:build linux

package kernel

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"
)

// Multicast and broadcast. All machines are on one IPv4 network, and IPv6 stays within a machine.

// loopbackIndex is the number of the interface lo.
const loopbackIndex = 1

// reachesMany reports whether ip is a multicast address, or a broadcast address of the machine.
func (k *Kernel) reachesMany(ip netip.Addr) bool {
	if !ip.Is4() || ip.IsMulticast() {
		return ip.IsMulticast()
	}
	a, own := ip.As4(), k.ip.As16()
	return a == [4]byte{255, 255, 255, 255} || a == [4]byte{own[12], own[13], own[14], 255}
}

// setMembership joins or leaves a group.
func (s *socket) setMembership(group netip.Addr, join bool) error {
	switch member := slices.Contains(s.groups, group); {
	case !group.IsMulticast():
		return syscall.EINVAL
	case join && member:
		return syscall.EADDRINUSE
	case join:
		s.groups, s.k.groups = append(s.groups, group), append(s.k.groups, group)
	case member:
		s.groups, s.k.groups = without(s.groups, group), without(s.k.groups, group)
	default:
		return syscall.EADDRNOTAVAIL
	}
	return nil
}

func (s *socket) leaveGroups() {
	for _, group := range s.groups {
		s.k.groups = without(s.k.groups, group)
	}
}

// The options that join or leave a group, and where in their value its address is.
var memberships = []struct {
	option
	join     bool
	from, to int
}{
	{option{syscall.IPPROTO_IP, syscall.IP_ADD_MEMBERSHIP}, true, 0, 4},
	{option{syscall.IPPROTO_IP, syscall.IP_DROP_MEMBERSHIP}, false, 0, 4},
	{option{syscall.IPPROTO_IP, mcastJoinGroup}, true, 12, 16},
	{option{syscall.IPPROTO_IP, mcastLeaveGroup}, false, 12, 16},
	{option{syscall.IPPROTO_IPV6, syscall.IPV6_JOIN_GROUP}, true, 0, 16},
	{option{syscall.IPPROTO_IPV6, syscall.IPV6_LEAVE_GROUP}, false, 0, 16},
	{option{syscall.IPPROTO_IPV6, mcastJoinGroup}, true, 16, 32},
	{option{syscall.IPPROTO_IPV6, mcastLeaveGroup}, false, 16, 32},
}

// These are not in package syscall.
const (
	mcastJoinGroup  = 42
	mcastLeaveGroup = 45
)

// interfaceOf is the index of the interface in a struct in_addr, ip_mreq or ip_mreqn; 0 if it is not lo.
func interfaceOf(b []byte) int {
	at := 0
	if len(b) >= syscall.SizeofIPMreq {
		at = 4
	}
	if b[at] == 127 || len(b) >= syscall.SizeofIPMreqn && binary.LittleEndian.Uint32(b[8:]) == loopbackIndex {
		return loopbackIndex
	}
	return 0
}

// sendToMany sends a datagram to a group, or to everybody.
func (s *socket) sendToMany(p []byte, from, to Addr, now instant) {
	group := to.IP.IsMulticast()
	stays := from.IP.IsLoopback() || group && s.options[multicastInterface] == loopbackIndex
	loops := multicastLoop
	if to.IP.Is6() {
		loops = multicastLoop6
	}
	for _, k := range s.k.net.machines {
		switch {
		case k == s.k && group && s.option(loops) == 0 && (!stays || to.IP.Is6()), k != s.k && stays:
		case k.remote != nil:
			s.transfer(k.remote.mailbox(to), p, from, Addr{IP: k.ip, Port: to.Port}, now)
		default:
			for _, o := range k.audience(to, from) {
				s.transfer(o, p, from, to, now)
			}
		}
	}
}

// audience are the sockets that get a datagram for many. As with IP_MULTICAST_ALL, it is enough
// that some socket of the machine has joined the group.
func (k *Kernel) audience(to, from Addr) (all []*socket) {
	if to.IP.IsMulticast() && !slices.Contains(k.groups, to.IP) {
		return nil
	}
	for _, s := range k.bound[to.port(syscall.SOCK_DGRAM)] {
		if s.match(to, from) > 0 {
			all = append(all, s)
		}
	}
	return all
}
