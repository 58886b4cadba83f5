//go:build linux

package kernel

import (
	"slices"
	"syscall"
)

// A listener holds connections until somebody accepts them, in the order in
// which they arrive.
type listener struct {
	backlog int
	pending []*socket
}

const longestBacklog = 4096 // net.core.somaxconn

func (l *listener) next() instant {
	if len(l.pending) == 0 {
		return 0
	}
	return l.pending[0].connected
}

func (l *listener) full() bool { return len(l.pending) > l.backlog }

// Listen makes a socket one that others can connect to. It holds backlog
// connections that nobody has accepted, and one more.
func (k *Kernel) Listen(fd, backlog int) error {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return err
	case !d.connects():
		return syscall.EOPNOTSUPP
	case d.other != nil || d.connecting || d.unix() && !d.bound:
		return syscall.EINVAL
	case d.listener != nil:
	case !d.bound:
		err = d.bind(Addr{IP: d.localIP()})
	case d.conflicts(d.local): // with SO_REUSEADDR many can bind, but only one can listen
		err = syscall.EADDRINUSE
	}
	if err != nil {
		return err
	}
	if d.listener == nil {
		d.listener = new(listener)
	}
	d.listener.backlog = int(min(uint(backlog), longestBacklog))
	d.wakeWaiting(k.net.present())
	return nil
}

// admit makes the other end of the connection that s asks for, to be accepted from an instant on.
func (l *socket) admit(s *socket, at instant) {
	o := &socket{k: l.k, family: l.family, kind: l.kind, protocol: l.protocol, nonblock: true, connected: at, origin: l}
	if o.local = l.local; l.inet() {
		o.local, o.peer = s.peer, s.local
	}
	for name, value := range l.options {
		o.setOption(name, value)
	}
	s.join(o)
	pending := l.listener.pending
	i := len(pending)
	for i > 0 && pending[i-1].connected > at {
		i--
	}
	l.listener.pending = slices.Insert(pending, i, o)
	l.wake(Read, l.listener.next())
}

// Accept takes the connection that has waited longest.
func (k *Kernel) Accept(fd int) (conn int, from Addr, err error) {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return -1, Addr{}, err
	case !d.connects():
		return -1, Addr{}, syscall.EOPNOTSUPP
	}
	for {
		switch l := d.listener; {
		case l == nil:
			return -1, Addr{}, syscall.EINVAL
		case l.next().passed(k.net.now()):
			s := l.pending[0]
			l.pending = l.pending[1:]
			if from = s.peer; s.unix() {
				from = s.other.local
				d.wakeWaiting(k.net.present())
			}
			s.passive = true
			return k.add(s), from, nil
		case d.shut[Read] && !d.nonblock:
			return -1, Addr{}, syscall.EINVAL
		case !d.block(Read, syscall.EAGAIN):
			return -1, Addr{}, syscall.EAGAIN
		}
	}
}

// stopListening resets the connections that nobody has accepted.
func (s *socket) stopListening(now instant) {
	if s.listener == nil {
		return
	}
	for _, o := range s.listener.pending {
		if o.unix() {
			o.other.err = syscall.ECONNRESET
			o.close(now)
		} else {
			o.in.ignore()
			o.hangUp(now)
		}
	}
	s.listener = nil
}
