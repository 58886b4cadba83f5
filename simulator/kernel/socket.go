//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// A socket is what a simulated descriptor refers to: a socket, or one end of a pipe.
type socket struct {
	k            *Kernel
	family, kind int
	options      map[option]int
	nonblock     bool
	refs         int // descriptors
	queues       [2]queue
	device       device // if it is one, only the fields above are used

	local, peer Addr
	bound       bool
	hold        int // real descriptor of the file of a unix socket, or 0
	listener    *listener
	connected   instant     // when the outcome of a connect is known
	again       *time.Timer // knocks once more
	err         error       // a call will report it, once

	in, out *flow   // of a stream that is connected; a pipe has one of them
	other   *socket // its far end, also of a pair of datagram sockets
	far     *far    // what is known of s if it is one of a remote machine
	shut    bool    // for reading
	mail    mailbox // of a datagram socket
	sent    uint64  // datagrams
}

type option struct{ level, name int }

// A descriptor is a number by which a program knows a socket. A socket may
// have several after a dup, each with deadlines of its own.
type descriptor struct {
	*socket
	deadline  [2]instant
	unblocked bool
}

// Socket makes one that does not block.
func (k *Kernel) Socket(family, kind int) (fd int, err error) {
	switch family {
	case syscall.AF_INET, syscall.AF_INET6, syscall.AF_UNIX:
	case syscall.AF_NETLINK:
		kind = syscall.SOCK_DGRAM
	default:
		k.net.refuse("socket of family " + decimal(family))
		return -1, syscall.EAFNOSUPPORT
	}
	if kind != syscall.SOCK_STREAM && kind != syscall.SOCK_DGRAM {
		return -1, syscall.EPROTONOSUPPORT
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	return k.add(&socket{k: k, family: family, kind: kind, nonblock: true}), nil
}

// Pair makes two unix sockets that are connected with each other.
func (k *Kernel) Pair(kind int) (fd1, fd2 int, err error) {
	if kind != syscall.SOCK_STREAM && kind != syscall.SOCK_DGRAM {
		return -1, -1, syscall.EPROTONOSUPPORT
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	a := &socket{k: k, family: syscall.AF_UNIX, kind: kind, nonblock: true}
	b := &socket{k: k, family: syscall.AF_UNIX, kind: kind, nonblock: true}
	if a.other, b.other = b, a; kind == syscall.SOCK_STREAM {
		a.join(b)
	}
	return k.add(a), k.add(b), nil
}

// Pipe makes one. What is written to w can be read from r.
func (k *Kernel) Pipe() (r, w int, err error) {
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	f := &flow{limit: pipeBuffer}
	from := &socket{k: k, kind: syscall.SOCK_STREAM, nonblock: true, in: f}
	to := &socket{k: k, kind: syscall.SOCK_STREAM, nonblock: true, out: f, other: from}
	from.other = to
	return k.add(from), k.add(to), nil
}

func (s *socket) inet() bool { return s.family == syscall.AF_INET || s.family == syscall.AF_INET6 }

// ready reports whether a call would not answer EAGAIN. If it would, next is
// when that changes by itself; zero is never.
func (s *socket) ready(m Mode, now instant) (ready bool, next instant) {
	switch {
	case s.device != nil:
		return s.device.ready(m, now)
	case m == Read && s.shut:
		next = now
	case s.listener != nil:
		next = s.listener.next()
	case s.connected > now:
		if s.connected != unanswered {
			next = s.connected
		}
	case s.kind == syscall.SOCK_DGRAM:
		next = now
		if m == Read && s.err == nil {
			next = s.mail.next()
		}
	case m == Read && s.in != nil:
		next = s.in.next()
	case m == Write && s.out != nil && s.out.fin == 0 && !s.out.deaf && !s.out.roomy():
		if s.in != nil {
			next = s.in.reset
		}
	default:
		next = now // the call will say what is wrong
	}
	return next.passed(now), next
}

// SetNonblock says whether calls answer EAGAIN where they would have to wait.
func (k *Kernel) SetNonblock(fd int, nonblock bool) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err == nil {
		d.nonblock = nonblock
	}
	return err
}

// Nonblock reports what SetNonblock has said.
func (k *Kernel) Nonblock(fd int) (bool, error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	return err == nil && d.nonblock, err
}

// Dup makes another descriptor of the same socket.
func (k *Kernel) Dup(fd int) (int, error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return -1, err
	}
	return k.add(d.socket), nil
}

// Close forgets a descriptor. The socket ends with its last one.
func (k *Kernel) Close(fd int) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	k.open[fd-firstFD] = nil
	if d.refs--; d.refs == 0 {
		d.socket.close(k.net.now())
	}
	return nil
}

func (s *socket) close(now instant) {
	if s.device != nil {
		s.device.close(now)
		return
	}
	if s.bound {
		s.k.release(s)
	}
	if s.hold != 0 {
		raw(Args{Trap: syscall.SYS_CLOSE, A: uintptr(s.hold)})
	}
	if s.listener != nil {
		for _, o := range s.listener.pending {
			o.in.ignore()
			o.hangUp(now)
		}
	}
	if s.in != nil || s.out != nil {
		s.leave(now)
		return
	}
	if s.again != nil {
		s.again.Stop()
	}
	if s.other != nil && s.other.far != nil {
		s.other.forget()
	}
}

// SetOption sets an option of a socket. All are accepted, some have an effect.
func (k *Kernel) SetOption(fd, level, name, value int) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	if level == syscall.SOL_SOCKET && (name == syscall.SO_SNDBUF || name == syscall.SO_RCVBUF) {
		value *= 2 // as Linux does, for its own records
	}
	d.setOption(option{level, name}, value)
	d.watch()
	return nil
}

func (s *socket) setOption(o option, value int) {
	if s.options == nil {
		s.options = map[option]int{}
	}
	s.options[o] = value
}

// Option is the value of an option, 0 if nobody has set it. SO_ERROR is how a
// connect has failed, or that the connection was reset.
func (k *Kernel) Option(fd, level, name int) (int, error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return 0, err
	case level != syscall.SOL_SOCKET:
	case name == syscall.SO_ERROR:
		err := d.takeError(k.net.now())
		if err == nil && d.in != nil && d.in.reset.passed(k.net.now()) {
			err = d.broken(nil)
		}
		return int(errno(err)), nil
	case name == syscall.SO_TYPE:
		return d.kind, nil
	case name == syscall.SO_DOMAIN:
		return d.family, nil
	case name == syscall.SO_ACCEPTCONN && d.listener != nil:
		return 1, nil
	}
	return d.options[option{level, name}], nil
}

// takeError is what has gone wrong since the last call, if that is known yet.
func (s *socket) takeError(now instant) error {
	if s.connected > now {
		return nil
	}
	err := s.err
	s.err = nil
	return err
}

func errno(err error) syscall.Errno {
	e, _ := err.(syscall.Errno)
	return e
}
