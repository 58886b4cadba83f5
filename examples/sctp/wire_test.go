package sctp

import (
	"encoding/binary"
	"errors"
	"iter"
	"net"
	"strings"
	"syscall"
	"time"

	"github.com/pion/sctp"
)

var chunkNames = map[byte]string{
	0: "DATA", 1: "INIT", 2: "INIT-ACK", 3: "SACK", 4: "HEARTBEAT", 5: "HEARTBEAT-ACK", 6: "ABORT", 7: "SHUTDOWN",
	8: "SHUTDOWN-ACK", 9: "ERROR", 10: "COOKIE-ECHO", 11: "COOKIE-ACK", 14: "SHUTDOWN-COMPLETE", 64: "I-DATA",
	130: "RECONFIG", 192: "FORWARD-TSN", 194: "I-FORWARD-TSN",
}

// chunks yields the name and the bytes of each chunk of a packet, which follow a header of 12 bytes.
func chunks(packet []byte) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for rest := packet[12:]; len(rest) >= 4; {
			size := int(binary.BigEndian.Uint16(rest[2:]))
			if !yield(chunkNames[rest[0]], rest[:size]) {
				return
			}
			rest = rest[min((size+3)&^3, len(rest)):]
		}
	}
}

func describe(packet any) string {
	var names []string
	for name := range chunks(packet.([]byte)) {
		names = append(names, name)
	}
	return strings.Join(names, ", ")
}

// wholeMessage returns the payload of a chunk that has all of a message, or nil.
func wholeMessage(name string, chunk []byte) []byte {
	const firstAndLast = 3
	switch {
	case chunk[1]&firstAndLast != firstAndLast:
		return nil
	case name == "DATA":
		return chunk[16:]
	case name == "I-DATA":
		return chunk[20:]
	}
	return nil
}

// A tap checks the packets that a node sends.
type tap struct {
	net.Conn
	*node
}

func (t tap) Write(packet []byte) (int, error) {
	if len(packet) > t.mtu {
		t.env.Violated("packets fit the MTU", "%s has %d bytes", describe(packet), len(packet))
	}
	for name, chunk := range chunks(packet) {
		if payload := wholeMessage(name, chunk); payload != nil && t.countSends {
			t.count(t.ledger.messages[binary.BigEndian.Uint64(payload)])
		}
	}
	n, err := t.Conn.Write(packet)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return t.Conn.Write(packet)
	}
	return n, err
}

// Read hides a refusal, as Write does. The library ends its association at any error,
// so on a connected UDP socket it does not survive a restart of its peer.
func (t tap) Read(packet []byte) (int, error) {
	for {
		if n, err := t.Conn.Read(packet); !errors.Is(err, syscall.ECONNREFUSED) {
			return n, err
		}
	}
}

// count checks that a node gives up on a message as its policy says.
func (t tap) count(m *message) {
	m.sends++
	switch m.reliability {
	case sctp.ReliabilityTypeRexmit:
		if m.sends > 1+int(m.limit) {
			t.env.Violated("retransmissions are limited", "message %d is sent %d times", m.id, m.sends)
		}
	case sctp.ReliabilityTypeTimed:
		age := time.Since(m.written)
		if !m.written.IsZero() && age.Milliseconds() > int64(m.limit) {
			m.lateSends++
		}
		// A few can be late because the node was paused after it had made the packet.
		if m.lateSends > 3 {
			t.env.Violated("an expired message is abandoned", "message %d is sent again after %v", m.id, age)
		}
	}
}
