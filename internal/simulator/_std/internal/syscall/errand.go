package kernel

import (
	"syscall"
	_ "unsafe"
)

//go:linkname simUsesSocket runtime.simUsesSocket
func simUsesSocket(reads, wrote connection, accepts uint16)

//go:linkname simDescribeErrands runtime.simDescribeErrands
//go:noescape
func simDescribeErrands(text []byte, served func(*client) (uint64, bool)) int

// A connection is one end of a TCP stream, for a report. The runtime has a type with the same layout.
type connection struct {
	id            uint64 // the same at both ends; 0 is no connection
	machine, port uint16 // what this end has dialed, or 0
}

func (s *socket) connection() (c connection) {
	if s == nil || !s.tcp() || s.other == nil {
		return c
	}
	const local = 1 << 55 // no stream between machines has this bit
	machine := s.k.net.Number
	c.id = uint64(machine)<<56 | local | uint64(min(s.local.Port, s.peer.Port))<<16 | uint64(max(s.local.Port, s.peer.Port))
	if far := s.other.far; far != nil {
		c.id, machine = far.stream, far.number
	}
	if !s.passive {
		c.machine, c.port = uint16(machine), s.peer.Port
	}
	return c
}

// noteErrand tells the runtime what a system call of a server has done with a TCP socket.
func (k *Kernel) noteErrand(a Args, errno syscall.Errno) {
	d := k.descriptor(int(a.A))
	if d == nil || !d.tcp() {
		return
	}
	var reads, wrote connection
	var accepts uint16
	switch {
	case a.Trap == syscall.SYS_READ && errno == syscall.EAGAIN:
		reads = d.connection()
	case isWrite(a.Trap) && errno == 0 && !d.passive:
		wrote = d.connection()
	case a.Trap == syscall.SYS_ACCEPT4:
		accepts = d.local.Port
	}
	simUsesSocket(reads, wrote, accepts)
}

// served returns the ID of the client's connection, and whether anything was written to it since the request.
func (c *client) served() (id uint64, answered bool) {
	return c.socket.connection().id, c.socket != nil && c.socket.answers != c.answers
}
