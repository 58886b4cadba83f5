// Package smux tests github.com/xtaci/smux, which carries many streams over one TCP connection.
package smux

import (
	"errors"
	"io"
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/xtaci/smux"
)

// usage says how the nodes use their streams in a run.
type usage struct {
	copies bool // they read with WriteTo, as io.Copy does
	shares bool // several goroutines write to a stream at once
}

func FuzzSession(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash // a session does not survive one
		c.Recovery = 10 * time.Minute
		c.Window = c.ChooseInt("window", 65536, 16384)

		config := smux.DefaultConfig()
		config.Version = c.ChooseInt("version", 1, 2)
		config.MaxFrameSize = c.ChooseInt("frame", 32768, 4096, 65535)
		config.MaxStreamBuffer = c.ChooseInt("streambuffer", 65536, 8192)
		config.MaxReceiveBuffer = config.MaxStreamBuffer * c.ChooseInt("sessionbuffers", 64, 1)
		config.KeepAliveDisabled = !c.ChooseBool("keepalive")
		use := usage{copies: c.ChooseBool("copy"), shares: c.ChooseBool("share")}
		c.Start = func(env *nodes.Env[any]) *node { return start(env, config, use) }

		which := nodes.Between("stream", 0, 2)
		size := nodes.OneOf("size", "1", "1024", "8192", "65536", "300000")
		c.Op("write", (*node).write, which, size, nodes.AtMost(12))
		c.Op("open", (*node).open, nodes.AtMost(4))
		c.Op("finish", (*node).finish, which, nodes.AtMost(4))
		if c.ChooseBool("closes") {
			c.Op("close", (*node).close, which, nodes.AtMost(4))
		}
		switch c.Choose("writes", "patient", "hurried", "aborted") {
		case "hurried":
			c.Op("hurry", (*node).hurry, which, size, nodes.AtMost(4))
		case "aborted":
			c.Faults &^= nodes.Pause | nodes.Drift // so that only smux can make a call late
			c.Op("abort", (*node).abort, which, nodes.OneOf("by", "deadline", "close"), nodes.AtMost(4))
		}
		if c.ChooseBool("readdeadlines") {
			c.Op("interrupt", (*node).interrupt, which, nodes.OneOf("ms", "0", "100"), nodes.AtMost(12))
		}
		if c.ChooseBool("hangups") {
			c.Op("hangup", (*node).hangUp, nodes.AtMost(1))
		}

		if !config.KeepAliveDisabled {
			// Smux looks for traffic once in a timeout, and a blocked ping can delay that.
			c.WhileIsolated("the keepalive ends the session", 2*config.KeepAliveTimeout+config.KeepAliveInterval, (*node).isClosedOrFull)
		}
		c.Returns()
		c.Stops(func(n *node) { n.session.Close() })
	})
}

type node struct {
	nodes.NoMessages
	usage
	env     *nodes.Env[any]
	session *smux.Session
	streams []*stream
}

// A stream has the checks of ijongo around a stream of smux.
type stream struct {
	*nodes.Stream
	raw     *smux.Stream
	writers int           // calls of write that have not returned
	ended   bool          // this node writes no more
	isRead  chan struct{} // closed when its reader has returned
}

func start(env *nodes.Env[any], config *smux.Config, use usage) *node {
	begin := smux.Client
	if env.ID == 1 {
		begin = smux.Server
	}
	session, err := begin(env.Connect("tcp", 1-env.ID), config)
	if err != nil {
		env.T().Fatal(err)
	}
	n := &node{usage: use, env: env, session: session}
	go func() {
		for n.add(session.AcceptStream()) {
		}
	}()
	if env.ID == 0 {
		n.add(session.OpenStream())
	}
	return n
}

// isClosedOrFull excuses a session whose buffer is full. It reads no pings then, so smux keeps it on purpose.
func (n *node) isClosedOrFull() bool {
	return n.session.IsClosed() || reflect.ValueOf(n.session).Elem().FieldByName("bucket").Int() <= 0
}

// add takes a new stream, and reports whether the session still works. If not, it closes the session.
func (n *node) add(raw *smux.Stream, err error) bool {
	if err != nil {
		n.env.GaveUp(err)
		n.closeAfter(err)
		return false
	}
	var conn io.ReadWriteCloser = raw
	if n.copies {
		conn = newCopier(raw)
	}
	s := &stream{Stream: n.env.Stream(1-n.env.ID, raw.ID(), conn), raw: raw, isRead: make(chan struct{})}
	if n.shares {
		s.AllowLoss() // the bytes of concurrent writes have no order
	}
	n.streams = append(n.streams, s)
	go n.read(s)
	return true
}

// closeAfter closes a session that has failed. That drops unread data, so after the peer's close the readers go first.
func (n *node) closeAfter(err error) {
	if err != io.EOF && err != io.ErrUnexpectedEOF {
		n.session.Close()
		return
	}
	for _, s := range n.streams {
		<-s.isRead
	}
	n.env.HangUp(1-n.env.ID, n.session.Close)
}

// read reads a stream to its end.
func (n *node) read(s *stream) {
	defer close(s.isRead)
	if err := s.Drain(); err != io.EOF {
		s.Close()
		return
	}
	if count, _ := s.raw.Read(make([]byte, 1)); count > 0 {
		n.env.Violated("no data follows EOF", "%s reads more from stream %d", n.env.Name(), s.raw.ID())
	}
}

// A copier is a stream whose Read returns what its WriteTo writes.
type copier struct {
	*smux.Stream
	pipe *io.PipeReader
}

func newCopier(raw *smux.Stream) copier {
	r, w := io.Pipe()
	go func() {
		_, err := raw.WriteTo(w)
		for ; err == smux.ErrTimeout; _, err = raw.WriteTo(w) {
			raw.SetReadDeadline(time.Time{})
		}
		w.CloseWithError(err)
	}()
	return copier{raw, r}
}

func (c copier) Read(b []byte) (int, error) { return c.pipe.Read(b) }

// stream returns the stream of a request, counted from the latest, and reports whether the node has any.
func (n *node) stream(r nodes.Request) (*stream, bool) {
	if len(n.streams) == 0 {
		n.env.Reject(r.ID)
		return nil, false
	}
	return n.streams[len(n.streams)-1-r.Int("stream")%len(n.streams)], true
}

func (n *node) open(nodes.Request) { n.add(n.session.OpenStream()) }

func (n *node) write(r nodes.Request) {
	s, ok := n.stream(r)
	if !ok || s.ended {
		return
	}
	write := s.Write // whose calls take turns
	if n.shares {
		write = s.raw.Write
	}
	s.writers++
	_, err := write(r.Bytes(r.Int("size")))
	s.writers--
	if errors.Is(err, smux.ErrConsumed) {
		n.env.Violated("a correct peer is not blamed", "%s cannot write to stream %d: %v", n.env.Name(), s.raw.ID(), err)
	}
}

// hurry writes with a deadline.
func (n *node) hurry(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
		n.write(r)
		s.raw.SetWriteDeadline(time.Time{})
	}
}

// interrupt gives the stream's reader a deadline.
func (n *node) interrupt(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetReadDeadline(time.Now().Add(time.Duration(r.Int("ms")) * time.Millisecond))
	}
}

// abort ends the blocked writes of a stream, in one of the two ways that net.Conn documents.
func (n *node) abort(r nodes.Request) {
	s, ok := n.stream(r)
	if !ok {
		return
	}
	check := "a deadline ends a blocked Write"
	if r.Text("by") == "close" {
		check = "Close ends a blocked Write"
		go s.Close()
	} else {
		s.raw.SetWriteDeadline(time.Now())
	}
	time.Sleep(time.Second)
	if s.writers > 0 {
		n.env.Violated(check, "%s still writes to stream %d a second later", n.env.Name(), s.raw.ID())
	}
}

// end reports whether no write is in progress, and if so lets none begin. Only abort closes a stream during one.
func (s *stream) end() bool {
	s.ended = s.ended || s.writers == 0
	return s.ended
}

func (n *node) finish(r nodes.Request) {
	if s, ok := n.stream(r); ok && s.end() {
		s.CloseWrite()
	}
}

func (n *node) close(r nodes.Request) {
	if s, ok := n.stream(r); ok && s.end() {
		s.Close()
	}
}

// hangUp closes the streams and then the session, as the client in smux's README does.
func (n *node) hangUp(nodes.Request) {
	for _, s := range n.streams {
		if s.end() {
			s.Close()
		}
	}
	n.env.HangUp(1-n.env.ID, n.session.Close)
}
