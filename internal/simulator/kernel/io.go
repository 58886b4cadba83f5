//go:build linux

package kernel

import (
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Read reads from a stream, or takes one datagram.
func (k *Kernel) Read(fd int, p []byte) (int, error) {
	d, err := k.get(fd)
	defer k.unlock()
	if err != nil || len(p) == 0 && d.device == nil {
		return 0, err
	}
	r, err := d.receive(p, 0)
	k.discard(r.rights)
	return r.n, err
}

// Write writes to a stream, or sends one datagram to whom the socket is connected with.
func (k *Kernel) Write(fd int, p []byte) (int, error) { return k.Send(fd, p, Addr{}) }

// Receive reads from a socket, with the flags MSG_PEEK, MSG_DONTWAIT and MSG_WAITALL. Whole is
// the length of a datagram that was longer than p.
func (k *Kernel) Receive(fd int, p []byte, flags int) (n, whole int, from Addr, err error) {
	d, err := k.get(fd)
	defer k.unlock()
	if err != nil {
		return 0, 0, Addr{}, err
	}
	r, err := d.receive(p, flags)
	k.discard(r.rights)
	return r.n, r.whole, r.from, err
}

// Send writes to a socket. A datagram goes to an address, or if that is zero to whom the
// socket is connected with.
func (k *Kernel) Send(fd int, p []byte, to Addr) (n int, err error) {
	d, err := k.get(fd)
	defer k.unlock()
	if err != nil {
		return 0, err
	}
	return d.send(p, to, 0, new(control))
}

// received is what a read has got.
type received struct {
	n, whole int
	from     Addr
	rights   rights
}

// receive reads, and waits if the descriptor and the flags say so.
func (d *descriptor) receive(p []byte, flags int) (r received, err error) {
	switch {
	case flags&syscall.MSG_ERRQUEUE != 0 && d.inet(): // nothing is queued there
		return r, syscall.EAGAIN
	case flags&syscall.MSG_OOB != 0:
		return r, d.k.noUrgentData()
	}
	all := d.stream() && flags&(syscall.MSG_WAITALL|syscall.MSG_PEEK) == syscall.MSG_WAITALL
	for got := 0; ; {
		if got > 0 && d.pendingError(d.k.net.present()) != nil && !d.in.unread(d.k.net.present()) {
			return received{n: got, whole: got}, nil // the error is for the next call
		}
		r, err = d.receiveOnce(p[got:], flags)
		more := all && r.n > 0 && got+r.n < len(p) && r.rights == nil
		if got += r.n; more || flags&syscall.MSG_DONTWAIT == 0 && d.block(Read, err) {
			continue
		}
		if all && got > 0 {
			r.n, r.whole, err = got, got, nil
		}
		return r, err
	}
}

func (s *socket) receiveOnce(p []byte, flags int) (r received, err error) {
	peek := flags&syscall.MSG_PEEK != 0
	switch {
	case s.device != nil:
		r.n, err = s.device.read(p)
	case !s.stream():
		return s.receiveMail(p, flags, s.k.net.now())
	case s.unix():
		return s.readUnix(p, peek, s.k.net.now())
	default:
		if r.n, err = s.readTCP(p, peek, s.k.net.now()); !peek {
			s.journalStream(abi.EntryReceive, nil, r.n, nil)
		}
	}
	r.whole = r.n
	return r, err
}

// send writes, and waits until all is written if the descriptor and the flags say so.
// It takes the files if it sends them.
func (d *descriptor) send(p []byte, to Addr, flags int, c *control) (n int, err error) {
	switch {
	case flags&syscall.MSG_OOB != 0:
		return 0, d.k.noUrgentData()
	case flags&syscall.MSG_MORE != 0 && d.udp():
		d.k.net.refuse("datagrams made of several writes (MSG_MORE)" + caller())
		return 0, syscall.EOPNOTSUPP
	}
	waits := !d.nonblock && flags&syscall.MSG_DONTWAIT == 0
	for {
		sent, err := d.sendOnce(p[n:], to, c)
		if n += sent; waits && (err == nil && n < len(p) || d.block(Write, err)) {
			continue
		}
		if n > 0 {
			err = nil
		}
		return n, err
	}
}

func (s *socket) sendOnce(p []byte, to Addr, c *control) (int, error) {
	switch {
	case s.device != nil:
		return s.device.write(p)
	case s.tcp():
		n, err := s.writeTCP(p, s.k.net.now())
		s.journalStream(abi.EntrySend, p[:n], n, err)
		return n, err
	case s.family == syscall.AF_NETLINK:
		return s.answer(p)
	}
	if (to != Addr{}) {
		if err := s.checkFamily(to); err != nil {
			return 0, err
		}
	}
	switch now := s.k.net.now(); {
	case s.inet():
		if !c.segmented {
			c.segment = s.options[udpSegment]
		}
		return s.sendUDP(p, to, c.segment, now)
	case s.stream():
		return s.writeUnix(p, to, &c.files, now)
	default:
		return s.sendUnix(p, to, &c.files, now)
	}
}

func (k *Kernel) noUrgentData() error {
	k.net.refuse("out-of-band data (MSG_OOB)" + caller())
	return syscall.EOPNOTSUPP
}
