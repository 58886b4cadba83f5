//go:build linux

package kernel

import (
	"net/netip"
	"syscall"
	"time"
)

// A socket is what a simulated descriptor refers to.
type socket struct {
	k        *Kernel
	nonblock bool
	refs     int // descriptors
	inode    uint64
	queues   [2]queue
	watchers []*socket // epoll instances
	wakes    uint64    // so far, for those that are edge-triggered
	device   device    // if it is one, only the fields above are used

	family, kind, protocol int
	options                map[option]int
	err                    error   // a call will report it, once
	shut                   [2]bool // by Mode
	closed                 bool

	local, peer    Addr // a unix socket has other instead of a peer
	bound          bool
	ownIP, ownPort bool // the program has chosen it, so it stays when a datagram socket disconnects
	hold           int  // real descriptor of the file of a unix socket, or 0

	passive    bool    // it is a connection that the program has accepted
	joined     bool    // by connect or socketpair, so that it knows its peer's credentials
	answers    uint32  // how often the program has written to it if it is passive, or to the connections of a listener
	origin     *socket // the listener of a passive connection
	listener   *listener
	connecting bool        // connect has not reported its outcome
	connected  instant     // when that is known
	again      *time.Timer // retransmits the SYN
	other      *socket     // the other end of a stream, or what a unix socket is connected to
	in, out    *flow       // of a stream that is connected
	far        *far        // what is known of s if it is one of a remote machine

	mail    mailbox      // unless it is a stream
	sent    uint64       // datagrams
	groups  []netip.Addr // that it has joined
	charged int          // for unix datagrams that it has sent and nobody has read
	awaits  *socket      // a unix socket that had no room for it
	waiting []*socket    // those that await this one
}

// A descriptor is a number by which a program knows a socket. A socket may
// have several after a dup, each with deadlines of its own.
type descriptor struct {
	*socket
	deadline  [2]instant
	unblocked bool
	cloexec   bool
}

func (s *socket) inet() bool   { return s.family == syscall.AF_INET || s.family == syscall.AF_INET6 }
func (s *socket) unix() bool   { return s.family == syscall.AF_UNIX }
func (s *socket) stream() bool { return s.kind == syscall.SOCK_STREAM }
func (s *socket) udp() bool    { return s.inet() && !s.stream() }
func (s *socket) tcp() bool    { return s.inet() && s.stream() }

// connects reports whether s is of a kind that listens and accepts.
func (s *socket) connects() bool { return s.stream() || s.kind == syscall.SOCK_SEQPACKET }

const ipprotoMPTCP = 262 // behaves as TCP with one path

// socketKinds are the sockets that the simulation has. Protocol 0 stands for the first that fits.
var socketKinds = []struct{ family, kind, protocol int }{
	{syscall.AF_INET, syscall.SOCK_STREAM, syscall.IPPROTO_TCP},
	{syscall.AF_INET, syscall.SOCK_STREAM, ipprotoMPTCP},
	{syscall.AF_INET, syscall.SOCK_DGRAM, syscall.IPPROTO_UDP},
	{syscall.AF_INET6, syscall.SOCK_STREAM, syscall.IPPROTO_TCP},
	{syscall.AF_INET6, syscall.SOCK_STREAM, ipprotoMPTCP},
	{syscall.AF_INET6, syscall.SOCK_DGRAM, syscall.IPPROTO_UDP},
	{syscall.AF_UNIX, syscall.SOCK_STREAM, 0},
	{syscall.AF_UNIX, syscall.SOCK_DGRAM, 0},
	{syscall.AF_UNIX, syscall.SOCK_SEQPACKET, 0},
	{syscall.AF_NETLINK, syscall.SOCK_DGRAM, syscall.NETLINK_ROUTE},
	{syscall.AF_NETLINK, syscall.SOCK_RAW, syscall.NETLINK_ROUTE},
}

// newSocket makes a socket that does not block, or says that there is no such kind.
func (k *Kernel) newSocket(family, kind, protocol int) (*socket, error) {
	err := syscall.EAFNOSUPPORT
	for _, c := range socketKinds {
		switch {
		case c.family != family:
		case c.kind == kind && (protocol == 0 || protocol == c.protocol):
			return &socket{k: k, family: family, kind: kind, protocol: c.protocol, nonblock: true}, nil
		default:
			err = syscall.EPROTONOSUPPORT
		}
	}
	if kind == syscall.SOCK_RAW && (family == syscall.AF_INET || family == syscall.AF_INET6) {
		k.net.refuse("raw IP sockets" + caller())
		return nil, syscall.EPERM // as for a user without CAP_NET_RAW
	}
	k.net.refuse("socket of family " + decimal(family) + ", type " + decimal(kind) + " and protocol " + decimal(protocol) + caller())
	return nil, err
}

// Socket makes one that does not block.
func (k *Kernel) Socket(family, kind int) (fd int, err error) { return k.socket(family, kind, 0) }

func (k *Kernel) socket(family, kind, protocol int) (fd int, err error) {
	s, err := k.newSocket(family, kind, protocol)
	if err != nil {
		return -1, err
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	return k.add(s), nil
}

// Pair makes two unix sockets that are connected with each other.
func (k *Kernel) Pair(kind int) (fd1, fd2 int, err error) {
	a, err := k.newSocket(syscall.AF_UNIX, kind, 0)
	if err != nil {
		return -1, -1, err
	}
	b := *a
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	a.join(&b)
	return k.add(a), k.add(&b), nil
}

// getSocket is get for the calls that only sockets have.
func (k *Kernel) getSocket(fd int) (*descriptor, error) {
	d, err := k.get(fd)
	if err == nil && d.device != nil {
		return nil, syscall.ENOTSOCK
	}
	return d, err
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

// setFlags applies O_NONBLOCK and O_CLOEXEC to a new descriptor.
func (k *Kernel) setFlags(fd int, flags uintptr) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err == nil {
		d.nonblock, d.cloexec = flags&syscall.O_NONBLOCK != 0, flags&syscall.O_CLOEXEC != 0
	}
	return err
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
	defer k.unlock()
	if err != nil {
		return err
	}
	k.open[fd-firstFD] = nil
	k.limits.descriptors.Add(-1)
	k.taken = min(k.taken, fd-firstFD)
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
	s.closed = true
	if s.bound {
		s.k.release(s)
		s.k.ports.closed(s)
	}
	closeOnce(&s.hold)
	s.stopListening(now)
	switch {
	case s.unix():
		s.leaveUnix(now)
	case s.in != nil:
		s.leaveTCP(now)
	case s.stream():
		s.stopConnecting()
	default:
		s.leaveGroups()
	}
}

// Shutdown ends one direction of a connection, or both.
func (k *Kernel) Shutdown(fd, how int) error {
	d, err := k.getSocket(fd)
	defer k.unlock()
	switch {
	case err != nil:
		return err
	case how < syscall.SHUT_RD || how > syscall.SHUT_RDWR:
		return syscall.EINVAL
	}
	now, read, write := k.net.now(), how != syscall.SHUT_WR, how != syscall.SHUT_RD
	if d.tcp() {
		return d.shutdownTCP(read, write, now)
	}
	d.shutdown(read, write, now)
	switch {
	case d.unix() && d.connects() && d.other != nil:
		d.other.shutdown(write, read, now)
	case d.inet() && !d.peer.IP.IsValid():
		return syscall.ENOTCONN // and it takes effect all the same
	}
	return nil
}

// shutdown marks directions as ended, and wakes who waits for them.
func (s *socket) shutdown(read, write bool, now instant) {
	if read {
		s.shut[Read] = true
		s.wake(Read, now)
		s.wakeWaiting(now)
	}
	if write {
		s.shut[Write] = true
		s.wake(Write, now)
	}
}

// pendingError is what has gone wrong since a call last reported an error.
func (s *socket) pendingError(now instant) error {
	switch {
	case s.connected > now:
		return nil
	case s.err == nil && s.in != nil:
		return s.end(now).failure()
	}
	return s.err
}

// takeError reports the pending error, which is then no longer pending.
func (s *socket) takeError(now instant) error {
	err := s.pendingError(now)
	if err != nil {
		if s.err = nil; s.tcp() && s.in != nil {
			s.in.told = true
		}
	}
	return err
}

func errno(err error) syscall.Errno {
	e, _ := err.(syscall.Errno)
	return e
}
