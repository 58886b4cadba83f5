// Package yamux tests github.com/hashicorp/yamux, which carries many streams over one TCP connection.
package yamux

import (
	"io"
	"log"
	"testing"
	"time"

	"github.com/hashicorp/yamux"
	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzSession(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash // a session does not survive one
		c.Recovery = 10 * time.Minute
		c.Window = c.ChooseInt("window", 65536, 16384)

		config := yamux.DefaultConfig()
		config.AcceptBacklog = c.ChooseInt("backlog", 256, 1, 2)
		config.MaxStreamWindowSize = uint32(c.ChooseInt("streamwindow", 256<<10, 400<<10))
		config.EnableKeepAlive = c.ChooseBool("keepalive")
		config.StreamOpenTimeout = time.Duration(c.ChooseInt("opentimeout", 75, 0)) * time.Second
		config.StreamCloseTimeout = time.Duration(c.ChooseInt("closetimeout", 300, 0, 5)) * time.Second
		replies := c.ChooseBool("replies")
		c.Start = func(env *nodes.Env[any]) *node { return start(env, config.Clone(), replies) }

		which := nodes.Between("stream", 0, 2)
		size := nodes.OneOf("size", "1", "1024", "65536", "300000")
		c.Op("write", (*node).write, which, size, nodes.AtMost(12))
		c.Op("open", (*node).open, nodes.AtMost(4))
		c.Op("call", (*node).call, nodes.AtMost(4))
		c.Op("close", (*node).close, which, nodes.AtMost(6))
		c.Op("shrink", (*node).shrink, which, nodes.AtMost(4))
		c.Op("ping", (*node).ping, nodes.AtMost(4))
		switch c.Choose("deadlines", "none", "set", "checked") {
		case "set":
			c.Op("limit", (*node).limit, which, nodes.OneOf("ms", "0", "100"), nodes.AtMost(12))
		case "checked":
			c.Faults &^= nodes.Pause | nodes.Drift // so that only yamux can make a call late
			c.Op("abort", (*node).abort, which, nodes.AtMost(8))
		}
		switch c.Choose("ending", "none", "hangup", "goaway") {
		case "hangup":
			c.Op("hangup", (*node).hangUp, nodes.AtMost(1))
		case "goaway":
			c.Op("goaway", (*node).goAway, nodes.AtMost(1))
		}

		if config.EnableKeepAlive {
			// A ping may take one timeout to be sent, and another to be answered.
			c.WhileIsolated("the keepalive ends the session", config.KeepAliveInterval+2*config.ConnectionWriteTimeout, (*node).isClosed)
		}
		c.Accepts("ping", 2*time.Second, nil)
		c.Returns()
		c.Stops(func(n *node) { n.session.Close() })
	})
}

type node struct {
	nodes.NoMessages
	env     *nodes.Env[any]
	config  *yamux.Config
	session *yamux.Session
	streams []*stream
	replies bool // it closes a stream when the peer has
}

// A stream has the checks of ijongo around a stream of yamux.
type stream struct {
	*nodes.Stream
	raw *watched
}

// A watched stream knows since when its reader is blocked.
type watched struct {
	*yamux.Stream
	began  time.Time // of the Read in progress, or zero
	expiry time.Time // of StreamCloseTimeout, or zero
}

func (w *watched) Read(b []byte) (int, error) {
	w.began = time.Now()
	defer func() { w.began = time.Time{} }()
	n, err := w.Stream.Read(b)
	if isForced := !w.expiry.IsZero() && !time.Now().Before(w.expiry); isForced && err == io.EOF {
		err = yamux.ErrConnectionReset // a forced close may drop data, and looks like EOF
	}
	return n, err
}

func start(env *nodes.Env[any], config *yamux.Config, replies bool) *node {
	begin := yamux.Client
	if env.ID == 1 {
		begin = yamux.Server
	}
	config.LogOutput = nil
	config.Logger = log.New(env.T().Output(), "", 0)
	session, err := begin(env.Connect("tcp", 1-env.ID), config)
	if err != nil {
		env.T().Fatal(err)
	}
	n := &node{env: env, config: config, session: session, replies: replies}
	go func() {
		for {
			env.MayStall("accept")
			if n.add(session.AcceptStream()) == nil {
				return
			}
		}
	}()
	if env.ID == 0 {
		n.add(session.OpenStream())
	}
	return n
}

func (n *node) isClosed() bool { return n.session.IsClosed() }

// add takes a new stream. After an error it returns nil, and closes the session unless the peer has only refused.
func (n *node) add(raw *yamux.Stream, err error) *stream {
	if err == yamux.ErrRemoteGoAway {
		return nil
	}
	if err != nil {
		n.giveUp(err)
		return nil
	}
	w := &watched{Stream: raw}
	s := &stream{n.env.Stream(1-n.env.ID, raw.StreamID(), w), w}
	n.streams = append(n.streams, s)
	go n.read(s)
	return s
}

// read reads a stream to its end.
func (n *node) read(s *stream) {
	switch err := s.Drain(); {
	case err == yamux.ErrConnectionWriteTimeout:
		n.giveUp(err)
	case err != io.EOF:
		s.Close()
	case n.replies:
		n.finish(s)
	}
}

// giveUp closes the session. Yamux does not do so after ErrConnectionWriteTimeout, although frames may be lost.
func (n *node) giveUp(err error) {
	n.env.GaveUp(err)
	n.session.Close()
}

// finish closes a stream, which in yamux ends one direction.
func (n *node) finish(s *stream) {
	if timeout := n.config.StreamCloseTimeout; timeout > 0 && s.raw.expiry.IsZero() {
		s.raw.expiry = time.Now().Add(timeout)
		// Yamux may then reset the stream, so nothing more has to arrive.
		n.env.After(timeout/2, func() { s.Close() })
	}
	s.CloseWrite()
}

// stream returns the stream of a request, counted from the latest, and reports whether the node has any.
func (n *node) stream(r nodes.Request) (*stream, bool) {
	if len(n.streams) == 0 {
		n.env.Reject(r.ID)
		return nil, false
	}
	return n.streams[len(n.streams)-1-r.Int("stream")%len(n.streams)], true
}

func (n *node) open(nodes.Request) { n.add(n.session.OpenStream()) }

// call sends a request on a stream of its own.
func (n *node) call(r nodes.Request) {
	if s := n.add(n.session.OpenStream()); s != nil {
		s.Write(r.Bytes(100))
		n.finish(s)
	}
}

func (n *node) write(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		if _, err := s.Write(r.Bytes(r.Int("size"))); err == yamux.ErrConnectionWriteTimeout {
			n.giveUp(err)
		}
	}
}

// limit gives a stream a deadline for a second.
func (n *node) limit(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetDeadline(time.Now().Add(time.Duration(r.Int("ms")) * time.Millisecond))
		time.Sleep(time.Second)
		s.raw.SetDeadline(time.Time{})
	}
}

// abort ends a blocked Read with a deadline.
func (n *node) abort(r nodes.Request) {
	s, ok := n.stream(r)
	if !ok {
		return
	}
	deadline := time.Now()
	s.raw.SetReadDeadline(deadline)
	time.Sleep(time.Second)
	if isLate := !s.raw.began.IsZero() && s.raw.began.Before(deadline); isLate {
		n.env.Violated("a deadline ends a blocked Read", "%s still reads a second later", n.env.Name())
	}
}

func (n *node) close(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		n.finish(s)
	}
}

func (n *node) shrink(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.Shrink()
	}
}

func (n *node) ping(r nodes.Request) {
	_, err := n.session.Ping()
	if err == nil {
		return
	}
	n.env.Reject(r.ID)
	if n.env.Mild() && !n.session.IsClosed() {
		n.env.GaveUp(err)
	}
}

func (n *node) goAway(nodes.Request) {
	n.env.Excuse("a node had refused new streams")
	n.session.GoAway()
}

func (n *node) hangUp(nodes.Request) { n.env.HangUp(1-n.env.ID, n.session.Close, io.EOF) }
