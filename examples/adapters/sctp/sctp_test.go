// Package sctp tests github.com/pion/sctp, which carries reliable and unreliable streams over datagrams.
//
// A search finds these failures:
//
//   - One lost packet ends the handshake.
//   - EOF never comes.
//   - BufferedAmount stays above 0.
//   - A lossy stream blocks a reliable one.
package sctp

import (
	"encoding/binary"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/pion/logging"
	"github.com/pion/sctp"
)

func FuzzAssociation(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash // an association does not survive one
		c.Recovery = 30 * time.Minute
		c.Describe = describe
		c.Start = settings{
			bothClients: c.ChooseBool("bothclients"),
			buffer:      c.ChooseInt("buffer", 1<<20, 1<<15),
			unordered:   c.ChooseBool("unordered"),
			partial:     c.Choose("partial", "no", "rexmit", "timed"),
		}.start

		which := nodes.Between("stream", 0, 2)
		c.Op("write", (*node).write, which, nodes.OneOf("size", "4", "1000", "3000", "12000"), nodes.AtMost(30))
		if c.ChooseBool("closes") {
			c.Op("close", (*node).close, which, nodes.AtMost(6))
		}

		c.Returns()
		c.Quiet(0, 65*time.Second) // the longest retransmission timeout is a minute
		c.Finally("BufferedAmount returns to 0", drained)
	})
}

type settings struct {
	bothClients bool
	buffer      int
	unordered   bool   // of stream 2
	partial     string // how streams 1 and 2 give up on a message
}

type node struct {
	nodes.NoMessages
	settings
	env         *nodes.Env[any]
	association *sctp.Association
	raw         [3]*sctp.Stream
	streams     [3]*nodes.Stream
	closed      [3]bool
}

func (s settings) start(env *nodes.Env[any]) *node {
	n := &node{settings: s, env: env}
	connect := sctp.Client
	if env.ID == 1 && !s.bothClients {
		connect = sctp.Server
	}
	var err error
	n.association, err = connect(sctp.Config{
		NetConn:              env.Connect("udp", 1-env.ID),
		MaxReceiveBufferSize: uint32(s.buffer),
		LoggerFactory:        &logging.DefaultLoggerFactory{Writer: io.Discard},
	})
	if err != nil {
		env.GaveUp(err)
		return n
	}
	go n.accept()
	return n
}

func (n *node) accept() {
	for {
		raw, err := n.association.AcceptStream()
		if err != nil {
			n.env.GaveUp(err)
			return
		}
		n.add(raw)
	}
}

func (n *node) add(raw *sctp.Stream) {
	id := int(raw.StreamIdentifier())
	if n.raw[id] != nil { // the peer still sends on a stream that this node has closed
		go io.Copy(io.Discard, raw)
		return
	}
	n.raw[id] = raw
	n.streams[id] = n.env.Stream(1-n.env.ID, id, raw)
	raw.SetDefaultPayloadType(sctp.PayloadTypeWebRTCBinary)
	unordered := id == 2 && n.unordered
	isPartial := id > 0 && n.partial != "no"
	switch {
	case !isPartial:
		raw.SetReliabilityParams(unordered, sctp.ReliabilityTypeReliable, 0)
	case n.partial == "rexmit":
		raw.SetReliabilityParams(unordered, sctp.ReliabilityTypeRexmit, 1)
	default:
		raw.SetReliabilityParams(unordered, sctp.ReliabilityTypeTimed, 500)
	}
	if isPartial || unordered {
		n.streams[id].AllowLoss()
	}
	go func() {
		n.streams[id].Drain()
		n.closeStream(id)
	}()
}

func (n *node) write(r nodes.Request) {
	id := r.Int("stream")
	if n.association != nil && n.raw[id] == nil {
		if raw, err := n.association.OpenStream(uint16(id), sctp.PayloadTypeWebRTCBinary); err == nil {
			n.add(raw)
		}
	}
	if n.raw[id] == nil || n.closed[id] {
		n.env.Reject(r.ID)
		return
	}
	n.streams[id].Write(r.Bytes(r.Int("size")))
}

func (n *node) close(r nodes.Request) { n.closeStream(r.Int("stream")) }

func (n *node) closeStream(id int) {
	if n.raw[id] != nil && !n.closed[id] {
		n.closed[id] = true
		n.streams[id].Close()
	}
}

func drained(up []*node) error {
	for _, n := range up {
		for id, raw := range n.raw {
			if raw != nil && raw.BufferedAmount() != 0 {
				return fmt.Errorf("stream %d at %s has %d bytes", id, n.env.Name(), raw.BufferedAmount())
			}
		}
	}
	return nil
}

var chunkNames = map[byte]string{
	0: "DATA", 1: "INIT", 2: "INIT-ACK", 3: "SACK", 6: "ABORT", 9: "ERROR",
	10: "COOKIE-ECHO", 11: "COOKIE-ACK", 130: "RECONFIG", 192: "FORWARD-TSN",
}

// describe names the chunks of a packet, which follow a header of 12 bytes.
func describe(packet any) string {
	var names []string
	for rest := packet.([]byte)[12:]; len(rest) >= 4; {
		names = append(names, chunkNames[rest[0]])
		padded := (int(binary.BigEndian.Uint16(rest[2:])) + 3) &^ 3
		rest = rest[min(padded, len(rest)):]
	}
	return strings.Join(names, ", ")
}
