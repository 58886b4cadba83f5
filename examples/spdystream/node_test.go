// Package spdystream tests github.com/moby/spdystream, which carries many streams over one TCP connection.
package spdystream

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/moby/spdystream"
)

func FuzzSession(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash // a session does not survive one
		c.Window = c.ChooseInt("window", 65536, 4096)

		// A run adds one use of the API to the plain ones, so that frequent bugs do not hide the others.
		use := c.Choose("use", "plain", "early-writes", "late-replies", "abandons", "refusals", "priorities", "pings",
			"finds", "padding", "waits", "failed-opens", "close-timeout", "idle-timeout")
		latest := new([2]uint32)
		c.Start = func(env *nodes.Env[any]) *node { return start(env, use, latest) }

		which := nodes.Between("stream", 0, 2)
		size, frames := nodes.OneOf("size", "1", "1024", "70000"), nodes.OneOf("frames", "1", "3", "8")
		c.Op("write", (*node).write, which, size, frames, nodes.AtMost(8))
		c.Op("open", (*node).open, nodes.AtMost(4))
		c.Op("close", (*node).close, which, nodes.AtMost(4))
		c.Op("ping", (*node).ping, nodes.AtMost(6))
		switch use {
		case "plain", "early-writes":
			c.Op("reset", (*node).reset, which, nodes.AtMost(3))
		case "abandons":
			c.Op("abandon", (*node).abandon, nodes.AtMost(2))
		case "refusals":
			c.Op("refused", (*node).refused, nodes.OneOf("then", "wait", "timeout", "write"), nodes.AtMost(2))
		case "priorities":
			c.Op("prioritize", (*node).prioritize, which, nodes.OneOf("priority", "0", "3", "7"), nodes.AtMost(6))
		case "finds":
			c.Op("find", (*node).find, nodes.AtMost(6))
			c.Finally("a closed stream is forgotten", forgotten)
		case "padding":
			c.Op("pad", (*node).pad, nodes.AtMost(4))
		case "failed-opens":
			c.Op("hangup", (*node).hangUp, nodes.AtMost(1))
		case "close-timeout":
			c.Faults &^= nodes.Pause | nodes.Drift // so that only spdystream can be late
			c.Op("hangup", (*node).hangUpInTime, nodes.AtMost(1))
		case "idle-timeout":
			c.Faults &^= nodes.Pause | nodes.Drift
			c.Op("expire", (*node).expire, nodes.AtMost(1))
		}
		c.Returns()
		c.Stops((*node).stop)
	})
}

const (
	timeout = time.Second // for closing, and for being idle

	// Headers are compressed with a window, which begins with the dictionary of SPDY.
	headerWindow   = 32 << 10
	dictionarySize = 1423
	emptyHeader    = 4
)

var errEnded = errors.New("the session has ended")

type node struct {
	nodes.NoMessages
	env         *nodes.Env[any]
	use         string
	latest      *[2]uint32 // the stream that each node has created last
	conn        *watchedConn
	session     *spdystream.Connection
	streams     []*stream
	pinging     sync.Mutex
	headerBytes int // sent so far, before compression
}

// A watchedConn knows when it was last used, and whether it is closed.
type watchedConn struct {
	net.Conn
	used     time.Time
	isClosed bool
}

func (c *watchedConn) Read(b []byte) (int, error) {
	defer func() { c.used = time.Now() }()
	return c.Conn.Read(b)
}

func (c *watchedConn) Write(b []byte) (int, error) {
	defer func() { c.used = time.Now() }()
	return c.Conn.Write(b)
}

func (c *watchedConn) Close() error {
	c.isClosed = true
	return c.Conn.Close()
}

// A stream has the checks of ijongo around a stream of spdystream.
type stream struct {
	*nodes.Stream
	raw        *spdystream.Stream
	writing    sync.Mutex // spdystream does not refuse a Write after Close
	isFinished bool       // this end writes no more
	isDrained  bool
}

// An adapter gives the methods of a stream the meaning that they have for TCP.
type adapter struct {
	*spdystream.Stream
	node *node
}

func (a adapter) Read(b []byte) (int, error) {
	n, err := a.Stream.Read(b)
	if err == io.EOF && (a.node.hasEnded() || a.node.use == "idle-timeout") {
		a.node.env.Excuse("a session may have ended") // which looks like EOF
		err = errEnded
	}
	return n, err
}

func (a adapter) Close() error { return a.Reset() }

func (a adapter) CloseWrite() error {
	if err := a.Stream.Close(); err != spdystream.ErrWriteClosedStream { // the peer has reset it
		return err
	}
	return nil
}

func start(env *nodes.Env[any], use string, latest *[2]uint32) *node {
	conn := &watchedConn{Conn: env.Connect("tcp", 1-env.ID)}
	session, err := spdystream.NewConnection(conn, env.ID == 1)
	if err != nil {
		env.T().Fatal(err)
	}
	n := &node{env: env, use: use, latest: latest, conn: conn, session: session}
	go session.Serve(n.handle)
	go func() {
		<-session.CloseChan()
		env.GaveUp(errEnded)
	}()
	if env.ID == 0 {
		n.openWith(nil)
	}
	return n
}

func (n *node) stop() {
	n.env.Excuse("the run has ended")
	n.conn.Close()
	n.session.Close()
}

func (n *node) hasEnded() bool {
	select {
	case <-n.session.CloseChan():
		return true
	default:
		return false
	}
}

// handle gets each stream of the peer, whose header says what it is for.
func (n *node) handle(raw *spdystream.Stream) {
	switch {
	case raw.Headers().Get("Purpose") == "refuse":
		n.env.MayStall("reply")
		raw.Refuse()
	case n.use == "late-replies" || n.use == "abandons":
		go n.accept(raw)
	default:
		n.accept(raw)
	}
}

func (n *node) accept(raw *spdystream.Stream) {
	n.env.MayStall("reply")
	n.headerBytes += emptyHeader
	if raw.SendReply(nil, false) == nil && raw.Headers().Get("Purpose") == "" {
		n.add(raw)
	}
}

// add takes a new stream, and reads it to its end.
func (n *node) add(raw *spdystream.Stream) {
	s := &stream{Stream: n.env.Stream(1-n.env.ID, raw.Identifier(), adapter{raw, n}), raw: raw}
	n.streams = append(n.streams, s)
	go func() { s.isDrained = s.Drain() == io.EOF }()
}

// create creates a stream, or returns nil.
func (n *node) create(header http.Header) *spdystream.Stream {
	n.headerBytes += emptyHeader
	raw, err := n.session.CreateStream(header, nil, false)
	if err != nil {
		if n.use != "failed-opens" {
			raw.Reset() // or the session never ends
		}
		return nil
	}
	n.latest[n.env.ID] = raw.Identifier()
	return raw
}

// wait waits for the reply to a stream. Wait itself does not notice the end of the session.
func (n *node) wait(raw *spdystream.Stream) error {
	if n.use == "waits" {
		return raw.Wait()
	}
	for {
		if err := raw.WaitTimeout(10 * time.Second); err != spdystream.ErrTimeout || n.hasEnded() {
			return err
		}
	}
}

func (n *node) open(nodes.Request) { n.openWith(nil) }

func (n *node) openWith(header http.Header) {
	switch raw := n.create(header); {
	case raw == nil:
	case n.use == "early-writes" || n.wait(raw) == nil:
		n.add(raw)
	default:
		raw.Reset()
	}
}

// pad opens a stream whose header ends where the window of the compression does.
func (n *node) pad(nodes.Request) {
	const field = 4 + len("pad") + 4
	size := headerWindow - (dictionarySize+n.headerBytes+emptyHeader+field)%headerWindow
	n.headerBytes += field + size
	n.openWith(http.Header{"Pad": {strings.Repeat("x", size)}})
}

// abandon resets a stream without waiting for its reply.
func (n *node) abandon(nodes.Request) {
	if raw := n.create(http.Header{"Purpose": {"abandon"}}); raw != nil {
		raw.Reset()
	}
}

// refused opens a stream that the peer refuses.
func (n *node) refused(r nodes.Request) {
	raw := n.create(http.Header{"Purpose": {"refuse"}})
	if raw == nil {
		return
	}
	defer raw.Reset()
	switch r.Text("then") {
	case "timeout":
		raw.WaitTimeout(timeout)
		return
	case "write":
		raw.Write(r.Bytes(1))
	}
	if n.wait(raw) == nil {
		n.env.Violated("a refusal is reported", "Wait on %s returns nil", n.env.Name())
	}
}

// stream returns the stream of a request, counted from the latest, and reports whether the node has any.
func (n *node) stream(r nodes.Request) (*stream, bool) {
	if len(n.streams) == 0 {
		n.env.Reject(r.ID)
		return nil, false
	}
	return n.streams[len(n.streams)-1-r.Int("stream")%len(n.streams)], true
}

// whileOpen calls f for the stream of a request, unless the node has finished writing to it.
func (n *node) whileOpen(r nodes.Request, f func(*stream)) {
	s, ok := n.stream(r)
	if !ok {
		return
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	if s.isFinished {
		n.env.Reject(r.ID)
		return
	}
	f(s)
}

func (n *node) write(r nodes.Request) {
	n.whileOpen(r, func(s *stream) {
		size := r.Int("size")
		for data := r.Bytes(size * r.Int("frames")); len(data) > 0; data = data[size:] {
			if _, err := s.Write(data[:size]); err != nil {
				return
			}
		}
	})
}

func (n *node) close(r nodes.Request) {
	n.whileOpen(r, func(s *stream) {
		s.isFinished = true
		s.CloseWrite()
	})
}

func (n *node) reset(r nodes.Request) {
	n.whileOpen(r, func(s *stream) {
		s.isFinished = true
		s.Close()
	})
}

func (n *node) prioritize(r nodes.Request) {
	if s, ok := n.stream(r); ok {
		s.raw.SetPriority(uint8(r.Int("priority")))
	}
}

func (n *node) ping(r nodes.Request) {
	if n.use != "pings" {
		n.pinging.Lock()
		defer n.pinging.Unlock()
	}
	if _, err := n.session.Ping(); err != nil {
		n.env.Reject(r.ID)
	}
}

// find looks for the stream that the peer has created last, which may still be on its way.
func (n *node) find(r nodes.Request) {
	id := n.latest[1-n.env.ID]
	if id == 0 {
		n.env.Reject(r.ID)
		return
	}
	if n.session.FindStream(id) != nil || n.hasEnded() {
		return
	}
	for _, s := range n.streams {
		if s.raw.Identifier() == id && s.isFinished {
			return
		}
	}
	n.env.Violated("an open stream is found", "%s does not find stream %d", n.env.Name(), id)
}

// forgotten checks the streams of the peer, for which FindStream does not wait once they have arrived.
func forgotten(up []*node) error {
	for _, n := range up {
		for _, s := range n.streams {
			id := s.raw.Identifier()
			if int(id%2) == n.env.ID && s.isFinished && s.isDrained && n.session.FindStream(id) != nil {
				return fmt.Errorf("%s still has stream %d", n.env.Name(), id)
			}
		}
	}
	return nil
}

func (n *node) hangUp(nodes.Request) {
	n.env.Excuse("a node had closed the session")
	n.session.CloseWait()
}

func (n *node) hangUpInTime(r nodes.Request) {
	n.session.SetCloseTimeout(timeout)
	n.env.After(3*timeout, func() {
		if !n.conn.isClosed {
			n.env.Violated("the close timeout ends the connection", "that of %s is still open", n.env.Name())
		}
	})
	n.hangUp(r)
}

func (n *node) expire(nodes.Request) {
	n.env.Excuse("a node had set an idle timeout")
	n.session.SetIdleTimeout(timeout)
	for !n.conn.isClosed && !n.hasEnded() {
		time.Sleep(3 * timeout)
		if !n.conn.isClosed && !n.hasEnded() && time.Since(n.conn.used) >= 3*timeout {
			n.env.Violated("the idle timeout ends the connection", "that of %s is still open", n.env.Name())
			return
		}
	}
}
