//go:build linux

package kernel

import (
	"encoding/binary"
	"net/netip"
	"strings"
)

// nameServer is the address in /etc/resolv.conf. Unless the program listens there itself,
// the kernel answers: it knows the machines, and says that no other name exists.
var nameServer = Addr{IP: loopback(netip.IPv4Unspecified()), Port: 53}

// askNameServer answers a query of s. One that is malformed gets no answer.
func (s *socket) askNameServer(query []byte, now instant) {
	if reply := s.k.net.resolve(query); reply != nil {
		s.offer(reply, nameServer, now, callerRequest())
	}
}

// resolve is the reply to a DNS query with one question (RFC 1035, section 4.1), or nil.
func (n *Network) resolve(query []byte) []byte {
	const header, typeA, nameError = 12, 1, 3
	var labels []string
	end := header
	for end < len(query) && query[end] != 0 && end+int(query[end]) < len(query) {
		labels = append(labels, string(query[end+1:][:query[end]]))
		end += 1 + int(query[end])
	}
	if end += 5; end > len(query) || query[end-5] != 0 { // the root, the type and the class
		return nil
	}
	// An authoritative answer, with recursion desired and available.
	reply := append([]byte{query[0], query[1], 0x85, 0x80 | nameError, 0, 1, 0, 0, 0, 0, 0, 0}, query[header:end]...)
	for _, k := range n.machines {
		if !strings.EqualFold(k.name, strings.Join(labels, ".")) {
			continue
		}
		if reply[3] &^= nameError; binary.BigEndian.Uint16(query[end-4:]) == typeA && k.ip.Is4() {
			reply[7] = 1
			reply = append(reply, 0xc0, header, 0, typeA, 0, 1, 0, 0, 0, 0, 0, 4) // the question's name, TTL 0
			reply = append(reply, k.ip.AsSlice()...)
		}
		break
	}
	return reply
}
