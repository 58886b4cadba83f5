// Package quicgo tests github.com/quic-go/quic-go, with a client a and a server b.
package quicgo

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/quic-go/quic-go"
)

const (
	client = 0
	server = 1
)

func FuzzQUIC(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Drift // it only makes connections idle
		if !c.ChooseBool("crashes") {
			c.Faults &^= nodes.Crash
		}
		c.LongestFault = 40 * time.Second // longer than the default idle timeout
		c.Recovery = 3 * time.Minute
		c.Describe = describe
		w := &world{
			window:     uint64(c.ChooseInt("window", 0, 1500, 4000, 16000)),
			streams:    int64(c.ChooseInt("streams", 0, 1, 3)),
			idle:       time.Duration(c.ChooseInt("idle", 3600, 30)) * time.Second,
			keepAlive:  time.Duration(c.ChooseInt("keepalive", 0, 10)) * time.Second,
			partial:    c.ChooseBool("partial"),
			release:    c.ChooseBool("release"),
			early:      c.Choose("early", "no", "accepted", "rejected"),
			retry:      c.ChooseBool("retry"),
			negotiate:  c.ChooseBool("negotiate"),
			largeHello: c.ChooseBool("largehello"),
			acceptors:  c.ChooseInt("acceptors", 1, 2),
			trusting:   c.ChooseBool("trusting"),
			qlog:       c.Option("qlog", "off", "on") == "on",
			sessions:   map[quic.ConnectionID]*[2][]*session{},
		}
		c.Start = w.start

		c.Op("send", (*node).send, nodes.AtMost(12),
			nodes.OneOf("kind", "uni", "bidi", "request"),
			nodes.OneOf("size", "10", "1000", "1500", "3000", "20000"),
			nodes.OneOf("write", "plain", "try", "limit", "deadline", "priority"),
			nodes.OneOf("end", "close", "reset", "reliable", "closereset", "abort"),
			nodes.OneOf("read", "all", "peek", "deadline", "late", "stop", "latestop"),
			nodes.OneOf("pause", "0", "40", "400"))
		if c.ChooseBool("datagrams") {
			c.Op("datagrams", (*node).datagrams, nodes.AtMost(4),
				nodes.OneOf("count", "1", "40"), nodes.OneOf("size", "10", "1100"))
		}
		if c.ChooseBool("closes") {
			c.Op("close", (*node).close, nodes.AtMost(4))
			c.Op("relisten", (*node).relisten, nodes.On(server), nodes.AtMost(1))
		} else { // the client dials if it has no connection
			c.Accepts("send", 10*time.Second, func(n *node) bool { return n.env.ID == client })
		}
		switch c.Choose("moves", "no", "migrate", "rebind") {
		case "migrate":
			c.Op("migrate", (*node).migrate, nodes.On(client), nodes.AtMost(5),
				nodes.OneOf("then", "switch", "close", "back"))
		case "rebind":
			c.Op("rebind", (*node).rebind, nodes.On(client), nodes.AtMost(3))
		}

		c.Finally("a stateless reset ends the connection", isReset)
		c.Finally("HandshakeComplete returns", noneWaits("HandshakeComplete"))
		c.Finally("every Write returns", noneWaits("Write"))
		c.Finally("every call returns", noneWaits(""))
		c.Stops((*node).stop)
	})
}

// A world has the settings of a run, and lets the checks see both ends of a connection.
type world struct {
	window     uint64 // of a connection; that of a stream is the same
	streams    int64
	idle       time.Duration // a long timeout leaves a stall for the checks to see
	keepAlive  time.Duration
	partial    bool   // resets with partial delivery
	release    bool   // RequireStreamCreditRelease
	early      string // what becomes of 0-RTT
	retry      bool
	negotiate  bool // the server lacks the client's first version
	largeHello bool // the ClientHello needs two packets
	acceptors  int  // goroutines that accept each kind of stream
	trusting   bool // that HandshakeComplete also notices a failure
	qlog       bool // a replay shows the frames

	latest [2]*node // the earlier ones have crashed

	// sessions has the ends of each connection, by its first connection ID and by node. A repeated Initial packet can
	// make the server create a second end.
	sessions map[quic.ConnectionID]*[2][]*session
}

// describe names the first packet of a datagram. Its frames are encrypted.
func describe(datagram any) string {
	b := datagram.([]byte)
	if b[0]&0x80 == 0 {
		return "1-RTT"
	}
	kind := b[0] >> 4 & 3
	switch b[4] { // the last byte of the version
	case 0:
		return "VersionNegotiation"
	case 1:
		return [...]string{"Initial", "0-RTT", "Handshake", "Retry"}[kind]
	}
	return [...]string{"Retry", "Initial", "0-RTT", "Handshake"}[kind]
}
