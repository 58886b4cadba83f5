package conns

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A system has sockets: Linux, a node, or the simulated kernel.
type system struct {
	own          string // its IP address
	listen       func(network, address string) (net.Listener, error)
	listenPacket func(network, address string) (net.PacketConn, error)
	dial         func(ctx context.Context, network, address string) (net.Conn, error)
	settle       func()                     // returns when all packets have arrived
	patience     func(socket) time.Duration // how long a read may wait
}

type socket interface {
	io.Closer
	SetDeadline(time.Time) error
}

// A session makes calls that are written as text, and logs their results. A call begins with its verb and the name of
// its socket. In an address, "own" is the machine's IP address, and "@x" the address of the socket x.
type session struct {
	system
	sockets map[string]socket
	names   []string // of all sockets, in order
	expired map[string]bool
	blocked chan string // gets the result of a call in the background
	ports   []string    // the ephemeral ones, in order of appearance
	written byte
	log     []string
}

var past = time.Unix(1, 0)

// play returns the log of a function that makes calls.
func play(sys system, calls func(*session)) []string {
	s := &session{system: sys, sockets: map[string]socket{}, expired: map[string]bool{}, blocked: make(chan string, 1)}
	calls(s)
	for _, name := range s.names {
		s.sockets[name].Close()
	}
	s.settle()
	return s.log
}

var ephemeral = regexp.MustCompile(`:(3[2-9]|[45]\d|60)\d\d\d\b`)

// do makes calls, which are separated by semicolons.
func (s *session) do(calls string) {
	for call := range strings.SplitSeq(calls, "; ") {
		result := s.call(append(strings.Fields(call), "", ""))
		s.settle()
		result = ephemeral.ReplaceAllStringFunc(strings.ReplaceAll(result, s.own, "own"), func(port string) string {
			if !slices.Contains(s.ports, port) {
				s.ports = append(s.ports, port)
			}
			return fmt.Sprint(":port", slices.Index(s.ports, port))
		})
		s.log = append(s.log, call+": "+result)
	}
}

func (s *session) call(words []string) string {
	verb, name, args := words[0], words[1], words[2:]
	x := s.sockets[name]
	size, _ := strconv.Atoi(args[0])
	switch verb {
	case "listen":
		l, err := s.listen(args[0], s.address(args[1]))
		return s.add(name, l, err)
	case "packet":
		conn, err := s.listenPacket(args[0], s.address(args[1]))
		return s.add(name, conn, err)
	case "dial":
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		switch args[2] {
		case "canceled":
			cancel()
		case "late":
			ctx, cancel = context.WithDeadline(ctx, past)
			defer cancel()
		}
		conn, err := s.dial(ctx, args[0], s.address(args[1]))
		return s.add(name, conn, err)
	case "accept":
		s.limit(args[0])
		conn, err := s.sockets[args[0]].(net.Listener).Accept()
		return s.add(name, conn, err)
	case "read":
		s.limit(name)
		return read(x, size)
	case "readfrom":
		s.limit(name)
		b := make([]byte, size)
		n, from, err := x.(net.PacketConn).ReadFrom(b)
		return fmt.Sprintf("%x from %T %[2]v, %s", b[:n], from, describe(err))
	case "write":
		n, err := x.(net.Conn).Write(s.data(size))
		return fmt.Sprint(n, ", ", describe(err))
	case "writeto":
		n, err := x.(net.PacketConn).WriteTo(s.data(size), s.addr(args[1], args[2]))
		return fmt.Sprint(n, ", ", describe(err))
	case "finish":
		return describe(x.(interface{ CloseWrite() error }).CloseWrite())
	case "close":
		return describe(x.Close())
	case "expire":
		s.expired[name] = true
		return describe(x.SetDeadline(past))
	case "extend":
		s.expired[name] = false
		return describe(x.SetDeadline(time.Time{}))
	case "block":
		go func() { s.blocked <- read(x, 10) }()
		time.Sleep(time.Millisecond) // on Linux the result is the same if it has not blocked by then
		return ""
	case "result":
		return <-s.blocked
	}
	panic("unknown verb " + verb)
}

// read reads from a connection, or accepts one.
func read(x socket, size int) string {
	if l, ok := x.(net.Listener); ok {
		_, err := l.Accept()
		return describe(err)
	}
	b := make([]byte, size)
	n, err := x.(net.Conn).Read(b)
	return fmt.Sprintf("%x, %s", b[:n], describe(err))
}

// limit keeps the next read from waiting for what never comes. If the socket is closed, the read reports that.
func (s *session) limit(name string) {
	if x := s.sockets[name]; !s.expired[name] {
		deadline := time.Now().Add(s.patience(x))
		if conn, ok := x.(net.Conn); ok {
			conn.SetReadDeadline(deadline)
		} else {
			x.SetDeadline(deadline)
		}
	}
}

func (s *session) add(name string, x any, err error) string {
	if err != nil {
		return describe(err)
	}
	s.sockets[name] = x.(socket)
	s.names = append(s.names, name)
	if l, ok := x.(net.Listener); ok {
		return fmt.Sprintf("%T %[1]v", l.Addr())
	}
	return fmt.Sprintf("%T %[1]v to %T %[2]v", x.(net.Conn).LocalAddr(), x.(net.Conn).RemoteAddr())
}

func (s *session) data(size int) []byte {
	b := make([]byte, size)
	for i := range b {
		s.written++
		b[i] = s.written
	}
	return b
}

func (s *session) address(text string) string {
	name, ok := strings.CutPrefix(text, "@")
	if !ok {
		return strings.Replace(text, "own", s.own, 1)
	}
	if l, ok := s.sockets[name].(net.Listener); ok {
		return l.Addr().String()
	}
	return s.sockets[name].(net.Conn).LocalAddr().String()
}

// addr returns an argument for WriteTo, which may have an odd form.
func (s *session) addr(text, form string) net.Addr {
	a, err := net.ResolveUDPAddr("udp", s.address(text))
	if err != nil {
		panic(err)
	}
	switch form {
	case "tcp":
		return (*net.TCPAddr)(a)
	case "nil":
		return nil
	case "pointer":
		return (*net.UDPAddr)(nil)
	}
	return a
}

// describe returns all that a program can learn from an error.
func describe(err error) string {
	if err == nil {
		return "ok"
	}
	text := err.Error()
	for e := err; e != nil; e = errors.Unwrap(e) {
		text += fmt.Sprintf(" %T", e)
	}
	if e, ok := err.(net.Error); ok {
		text += fmt.Sprint(" timeout=", e.Timeout(), " temporary=", e.Temporary())
	}
	return text
}
