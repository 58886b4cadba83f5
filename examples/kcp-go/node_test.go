// Package kcp tests github.com/xtaci/kcp-go, which carries a reliable stream over UDP.
//
// All sessions of a process share one scheduler, which ijongo cannot give to each node. So node a has both the client
// and the server, and node b relays their packets.
package kcp

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/xtaci/kcp-go/v5"
)

const (
	host, relay    = 0, 1 // the nodes
	client, server = 0, 1 // the ends of the session
	firstPort      = 8000 // of the ends
)

var names = []string{"client", "server"}

func FuzzSession(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash | nodes.Reset // a session does not survive a crash, and there is no TCP
		c.Timeout = 400 * time.Millisecond
		c.LongestFault = 10 * time.Second
		c.Recovery = 5 * time.Minute // probes of a closed window are up to two minutes apart
		c.Describe = describe
		c.Shared = []string{"kcp.SystemTimedSched"} // only the host uses it, and starts a new one in each run

		s := settings{
			window:  c.ChooseInt("window", 32, 4, 2),
			fast:    c.ChooseBool("fast"),
			merges:  c.ChooseBool("merges"),
			encrypt: c.ChooseBool("encrypt"),
			polls:   c.ChooseBool("polls"),
			buffer:  c.ChooseInt("buffer", 4096, 100),
		}
		s.fec[client] = c.Choose("fec", "0+0", "3+1", "2+2", "10+3")
		s.fec[server] = c.Choose("serverfec", "same", "0+0", "2+2", "10+3")
		if s.fec[server] == "same" {
			s.fec[server] = s.fec[client]
		}
		c.Start = func(env *nodes.Env[any]) *node { return start(env, s) }

		op := func(name string, do func(*end, nodes.Request), args ...nodes.Arg) {
			c.Op(name, onEnd(do), append(args, nodes.OneOf("end", names...), nodes.On(host))...)
		}
		op("write", (*end).write, nodes.OneOf("size", "100", "1", "3000", "9000", "45000"), nodes.AtMost(16))
		op("rest", (*end).rest, nodes.OneOf("ms", "300", "2000"), nodes.AtMost(4))
		op("oob", (*end).sendOOB, nodes.AtMost(3))
		extra := c.Choose("extra", "none", "tuning", "redials", "deadlines")
		switch extra {
		case "tuning":
			op("window", (*end).resize, nodes.OneOf("segments", "2", "8", "128"), nodes.AtMost(4))
			op("mtu", (*end).setMTU, nodes.OneOf("bytes", "600", "1472"), nodes.AtMost(4))
			op("resetrto", (*end).resetRTO, nodes.AtMost(3))
		case "redials":
			c.Op("redial", (*node).redial, nodes.On(host), nodes.AtMost(2))
		case "deadlines":
			c.Faults &^= nodes.Pause | nodes.Drift // so that only kcp-go can make a call late
			op("abort", (*end).abort, nodes.AtMost(1))
			if c.ChooseBool("throttles") {
				op("throttle", (*end).throttle, nodes.AtMost(1))
			}
		}

		c.Finally("all data arrives", allArrives)
		if extra != "redials" { // a Write to a session that has been replaced blocks for ever
			c.Returns()
		}
		c.Quiet(0, 2*time.Second)
	})
}

type settings struct {
	fec     [2]string // the data and parity shards of each end
	window  int       // in segments
	buffer  int       // of the reader, in bytes
	fast    bool      // the fastest mode, which has no congestion control
	merges  bool      // small writes share a segment
	encrypt bool
	polls   bool // the reader uses TryRead
}

type node struct {
	nodes.NoMessages
	ends [2]*end // nil on the relay
}

type end struct {
	settings
	env          *nodes.Env[any]
	id           int
	block        kcp.BlockCrypt
	data, parity int
	session      *session // the latest; nil until the server has accepted one
	restsUntil   time.Time
}

// A session knows how far its two streams have come. Their bytes are those of [content].
type session struct {
	*kcp.UDPSession
	turn          chan struct{} // is full during a Write
	written, read int
	writes        int // that have returned
}

// content returns a part of the stream that an end writes in a conversation.
func content(conv uint32, writer, offset, size int) []byte {
	b := make([]byte, size)
	for i := range b {
		x := uint32(offset+i) + conv<<24 + uint32(writer)<<31
		b[i] = byte(x * (x ^ 0x9e3779b1) * 0x85ebca6b >> 24)
	}
	return b
}

func start(env *nodes.Env[any], s settings) *node {
	if env.ID == relay {
		conn, err := env.ListenPacket("udp", "")
		if err != nil {
			env.T().Fatal(err)
		}
		go forward(conn)
		return &node{}
	}
	kcp.SystemTimedSched = kcp.NewTimedSched(1)
	n := &node{ends: [2]*end{newEnd(env, client, s), newEnd(env, server, s)}}
	n.ends[server].listen()
	n.ends[client].dial(1)
	return n
}

// forward sends the packets of each end to the other.
func forward(conn net.PacketConn) {
	b := make([]byte, 1500)
	for {
		size, from, err := conn.ReadFrom(b)
		if err != nil {
			return
		}
		to := *from.(*net.UDPAddr)
		to.Port ^= 1
		conn.WriteTo(b[:size], &to)
	}
}

func newEnd(env *nodes.Env[any], id int, s settings) *end {
	e := &end{env: env, id: id, settings: s}
	_, err := fmt.Sscanf(s.fec[id], "%d+%d", &e.data, &e.parity)
	e.must(err)
	if s.encrypt {
		e.block, err = kcp.NewAESGCMCrypt(make([]byte, 16))
		e.must(err)
	}
	return e
}

func (e *end) must(err error) {
	if err != nil {
		e.env.T().Fatal(err)
	}
}

func (e *end) socket() net.PacketConn {
	conn, err := e.env.ListenPacket("udp", fmt.Sprint(":", firstPort+e.id))
	e.must(err)
	return conn
}

// dial begins a conversation, always from the same port. The server learns of it from its first data.
func (e *end) dial(conv uint32) {
	to := net.UDPAddrFromAddrPort(nodes.Addr(relay))
	raw, err := kcp.NewConn4(conv, to, e.block, e.data, e.parity, true, e.socket())
	e.must(err)
	e.send(e.add(raw), 100)
}

func (e *end) listen() {
	listener, err := kcp.ServeConn(e.block, e.data, e.parity, e.socket())
	e.must(err)
	go e.accept(listener)
}

func (e *end) accept(listener *kcp.Listener) {
	for {
		raw, err := listener.AcceptKCP()
		e.must(err)
		if e.session != nil && raw.GetConv() <= e.session.GetConv() {
			// KCP has no handshake, so the listener cannot tell which conversation is the newer.
			e.env.Excuse("a late packet had replaced the session")
			continue
		}
		e.add(raw)
	}
}

func (e *end) add(raw *kcp.UDPSession) *session {
	raw.SetLogger(kcp.KCPLogType(e.id), func(string, ...any) {}) // tells the ends apart for suspicions
	raw.SetWindowSize(e.window, e.window)
	raw.SetStreamMode(e.merges) //lint:ignore SA1019 nothing replaces it, and its code has to be tested
	raw.SetWriteDelay(e.merges)
	if e.fast {
		raw.SetNoDelay(1, 40, 2, 1)
	}
	conv := raw.GetConv()
	raw.SetOOBHandler(func(b []byte) { // fails without FEC
		if !bytes.Equal(b, content(conv, 1-e.id, 0, 50)) {
			e.env.Violated("out-of-band data is intact", "the %s gets %x", names[e.id], b)
		}
	})
	s := &session{UDPSession: raw, turn: make(chan struct{}, 1)}
	e.session = s
	go e.drain(s)
	return s
}

// drain reads a session to its end.
func (e *end) drain(s *session) {
	read := s.Read
	if e.polls {
		read = poller(s.UDPSession)
	}
	b := make([]byte, e.buffer)
	for {
		e.env.MayStall("reader")
		time.Sleep(time.Until(e.restsUntil))
		size, err := read(b)
		if !bytes.Equal(b[:size], content(s.GetConv(), 1-e.id, s.read, size)) {
			e.env.Violated("a stream delivers what was written", "the %s reads other bytes", names[e.id])
		}
		s.read += size
		switch {
		case errors.Is(err, io.ErrClosedPipe), errors.Is(err, net.ErrClosed):
			if size, _ := read(b); size > 0 {
				e.env.Violated("no data follows the end", "the %s reads more after %q", names[e.id], err)
			}
			return
		case isTimeout(err):
			time.Sleep(200 * time.Millisecond)
		default:
			e.must(err)
		}
	}
}

// poller returns a blocking read that is made of TryRead and its notification.
func poller(s *kcp.UDPSession) func([]byte) (int, error) {
	ready := make(chan struct{}, 1)
	s.SetReadNotify(func() {
		select {
		case ready <- struct{}{}:
		default:
		}
	})
	return func(b []byte) (int, error) {
		for {
			if size, err := s.TryRead(b); size > 0 || err != nil {
				return size, err
			}
			<-ready
		}
	}
}

func isTimeout(err error) bool {
	cause, ok := errors.AsType[net.Error](err)
	return ok && cause.Timeout()
}

func (e *end) send(s *session, size int) error {
	s.turn <- struct{}{}
	size, err := s.Write(content(s.GetConv(), e.id, s.written, size))
	s.written += size
	s.writes++
	<-s.turn
	if !isTimeout(err) && !errors.Is(err, io.ErrClosedPipe) {
		e.must(err)
	}
	return err
}

func allArrives(up []*node) error {
	ends := up[host].ends
	if s := ends[server].session; s == nil || s.GetConv() != ends[client].session.GetConv() {
		return errors.New("the server does not accept the session")
	}
	for id, e := range ends {
		if read, written := e.session.read, ends[1-id].session.written; read != written {
			return fmt.Errorf("the %s has read %d of %d bytes", names[id], read, written)
		}
	}
	return nil
}

// onEnd passes a request to its end, unless that has no session yet.
func onEnd(do func(*end, nodes.Request)) func(*node, nodes.Request) {
	return func(n *node, r nodes.Request) {
		if e := n.ends[slices.Index(names, r.Text("end"))]; e.session != nil {
			do(e, r)
		} else {
			e.env.Reject(r.ID)
		}
	}
}

func (e *end) write(r nodes.Request) {
	if e.send(e.session, r.Int("size")) == nil {
		e.env.Answer(r.ID, 0)
	}
}

// rest keeps the reader from its next call for a while, so that the window fills.
func (e *end) rest(r nodes.Request) {
	e.restsUntil = time.Now().Add(time.Duration(r.Int("ms")) * time.Millisecond)
}

func (e *end) sendOOB(r nodes.Request) {
	if s := e.session; s.SendOOB(content(s.GetConv(), e.id, 0, 50)) != nil {
		e.env.Reject(r.ID)
	}
}

func (e *end) resize(r nodes.Request) { e.session.SetWindowSize(r.Int("segments"), r.Int("segments")) }
func (e *end) setMTU(r nodes.Request) { e.session.SetMtu(r.Int("bytes")) }
func (e *end) resetRTO(nodes.Request) { e.session.ResetRTO() }
func (e *end) throttle(nodes.Request) { e.session.SetRateLimit(16 << 10) }

// redial begins the next conversation, for which the listener replaces its session.
func (n *node) redial(r nodes.Request) {
	e := n.ends[client]
	if s := e.session; s.Close() == nil {
		e.dial(s.GetConv() + 1)
	} else {
		e.env.Reject(r.ID) // another request is doing it
	}
}

// abort ends a blocked Write with a deadline, which also interrupts the reader.
func (e *end) abort(nodes.Request) {
	s := e.session
	isWriting, writes := len(s.turn) > 0, s.writes
	s.SetDeadline(time.Now())
	time.Sleep(time.Second)
	if isWriting && s.writes == writes {
		e.env.Violated("a deadline ends a blocked Write", "the %s still writes a second later", names[e.id])
	}
	s.SetDeadline(time.Time{})
}

// describe returns the headers of a packet that is not encrypted.
func describe(m any) string {
	b, _ := m.([]byte)
	u32 := func(at int) uint32 { return binary.LittleEndian.Uint32(b[at:]) }
	text := ""
	if len(b) >= 8 && b[5] == 0 {
		switch b[4] {
		case 0xf1:
			text, b = fmt.Sprintf("shard %d: ", u32(0)), b[8:]
		case 0xf2:
			return fmt.Sprintf("shard %d: parity", u32(0))
		case 0xf3:
			return "out of band"
		}
	}
	if len(b) < kcp.IKCP_OVERHEAD || b[4] < kcp.IKCP_CMD_PUSH || b[4] > kcp.IKCP_CMD_WINS || b[5] != 0 {
		return "encrypted"
	}
	command := []string{"PUSH", "ACK", "WASK", "WINS"}[b[4]-kcp.IKCP_CMD_PUSH]
	return text + fmt.Sprintf("%s conv=%d sn=%d una=%d wnd=%d", command, u32(0), u32(12), u32(16), b[6])
}
