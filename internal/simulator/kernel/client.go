//go:build linux

package kernel

import "syscall"

// This file follows the requests that a server reads, so that one which never ends can be told from a goroutine
// that waits for work. It allocates nothing, and takes no lock: only a cluster uses it, where one goroutine runs at
// a time.

// A client is the connection for which a goroutine works. The runtime keeps one for each goroutine, with the same
// layout, and passes it on to the goroutines that it starts.
type client struct {
	socket  *socket // nil if there is none
	answers uint32  // those of the socket when the request was read
	reader  bool    // the goroutine has read the request itself

	_ [2]bool // the runtime's marks for an examination
}

// accepted returns the connection of a descriptor if this machine has accepted it, or nil.
func (k *Kernel) accepted(fd uintptr) *socket {
	if d := k.descriptor(int(fd)); d != nil && d.passive {
		return d.socket
	}
	return nil
}

// note takes a system call of the goroutine on a connection that was accepted.
func (c *client) note(s *socket, trap uintptr, gotData bool) {
	switch reads := trap == syscall.SYS_READ || trap == syscall.SYS_READV || trap == syscall.SYS_RECVFROM || trap == syscall.SYS_RECVMSG; {
	case reads && gotData:
		*c = client{socket: s, answers: s.answers, reader: true}
	case reads && c.socket == s: // it is ready for the next request
		*c = client{}
	case isWrite(trap):
		s.answers++
		s.origin.answers++
	case trap == syscall.SYS_CLOSE && c.socket == s && c.reader: // it has given the request up
		s.answers++
		*c = client{}
	}
}

// isAbandoned reports whether the goroutine is in a request whose client has gone. The request has no answer yet,
// or it is a stream that keeps its connection, or the goroutine is a handler that a library starts for each request.
// A message to a listener that never answers is no request.
func (c *client) isAbandoned(handler bool, now instant) bool {
	s := c.socket
	gone := s.closed || s.in != nil && (s.in.fin.passed(now) || s.in.reset.passed(now))
	return gone && (s.answers == c.answers && s.origin.answers > 0 || c.reader && !s.closed || handler)
}
