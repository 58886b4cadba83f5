// Package smux tests github.com/xtaci/smux, which carries many streams over one TCP connection.
//
// A search finds these failures:
//
//   - A Write that times out is sent all the same.
//   - Two writers deadlock.
//   - A read deadline drops a window update.
//   - Data for a new stream is dropped.
package smux

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/xtaci/smux"
)

func FuzzSession(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash // a session does not survive one
		c.Recovery = 10 * time.Minute
		c.Window = c.ChooseInt("window", 65536, 16384)

		config := smux.DefaultConfig()
		config.Version = c.ChooseInt("version", 1, 2)
		config.MaxFrameSize = c.ChooseInt("frame", 32768, 4096)
		config.MaxStreamBuffer = c.ChooseInt("streambuffer", 65536, 8192)
		config.MaxReceiveBuffer = config.MaxStreamBuffer * c.ChooseInt("sessionbuffers", 64, 1)
		if !c.ChooseBool("keepalive") {
			config.KeepAliveInterval = 24 * time.Hour
			config.KeepAliveTimeout = 48 * time.Hour
		} else if config.MaxReceiveBuffer >= 4<<20 { // smux keeps a session whose buffer is full
			c.WhileIsolated("the keepalive ends the session", 70*time.Second, func(n *node) bool { return n.session.IsClosed() })
		}
		c.Start = func(env *nodes.Env[any]) *node { return start(env, config) }

		which := nodes.Between("stream", 0, 2)
		size := nodes.OneOf("size", "1", "1024", "8192", "65536", "262144")
		c.Op("write", (*node).write, which, size, nodes.AtMost(12))
		c.Op("open", (*node).open, nodes.AtMost(4))
		c.Op("close", (*node).close, which)
		if c.ChooseBool("writedeadlines") {
			c.Op("hurry", (*node).hurry, which, size, nodes.AtMost(4))
		}
		if c.ChooseBool("readdeadlines") {
			c.Op("interrupt", (*node).interrupt, which)
		}
		if c.ChooseBool("hangups") {
			c.Op("hangup", (*node).hangUp, nodes.AtMost(1))
		}

		c.Returns()
		c.Stops(func(n *node) { n.session.Close() })
	})
}

type node struct {
	nodes.NoMessages
	env     *nodes.Env[any]
	session *smux.Session
	streams []stream
}

// A stream has the checks of ijongo around a stream of smux.
type stream struct {
	*nodes.Stream
	raw *smux.Stream
}

func start(env *nodes.Env[any], config *smux.Config) *node {
	begin := smux.Client
	if env.ID == 1 {
		begin = smux.Server
	}
	session, err := begin(env.Connect("tcp", 1-env.ID), config)
	if err != nil {
		env.T().Fatal(err)
	}
	n := &node{env: env, session: session}
	go func() {
		for n.add(session.AcceptStream()) {
		}
	}()
	if env.ID == 0 {
		n.add(session.OpenStream())
	}
	return n
}

// add takes a new stream, and reports whether the session still works.
func (n *node) add(raw *smux.Stream, err error) bool {
	if err != nil {
		n.env.GaveUp(err)
		return false
	}
	s := stream{n.env.Stream(1-n.env.ID, raw.ID(), raw), raw}
	s.TimeoutIs(smux.ErrTimeout)
	n.streams = append(n.streams, s)
	go func() {
		s.Drain()
		s.Close()
	}()
	return true
}

// stream returns the stream of a request, counted from the latest, and reports whether the node has any.
func (n *node) stream(r nodes.Request) (stream, bool) {
	if len(n.streams) == 0 {
		n.env.Reject(r.ID)
		return stream{}, false
	}
	return n.streams[len(n.streams)-1-r.Int("stream")%len(n.streams)], true
}

func (n *node) open(nodes.Request) { n.add(n.session.OpenStream()) }

func (n *node) write(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.Write(r.Bytes(r.Int("size")))
	}
}

// hurry writes with a deadline.
func (n *node) hurry(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
		s.Write(r.Bytes(r.Int("size")))
		s.raw.SetWriteDeadline(time.Time{})
	}
}

// interrupt gives the stream's reader a deadline.
func (n *node) interrupt(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetReadDeadline(time.Now().Add(100 * time.Millisecond))
	}
}

func (n *node) close(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.Close()
	}
}

func (n *node) hangUp(nodes.Request) { n.env.HangUp(1-n.env.ID, n.session.Close) }
