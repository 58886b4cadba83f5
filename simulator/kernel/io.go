//go:build linux

package kernel

import "syscall"

// Read reads from a stream, or takes one datagram.
func (k *Kernel) Read(fd int, p []byte) (int, error) {
	n, _, _, err := k.Receive(fd, p, 0)
	return n, err
}

// Write writes to a stream, or sends one datagram to whom the socket is connected with.
func (k *Kernel) Write(fd int, p []byte) (int, error) { return k.Send(fd, p, Addr{}) }

// Receive reads, with the flags MSG_PEEK, MSG_DONTWAIT and MSG_TRUNC. Whole is
// the length of a datagram that was longer than p.
func (k *Kernel) Receive(fd int, p []byte, flags int) (n, whole int, from Addr, err error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, 0, Addr{}, err
	}
	peek := flags&syscall.MSG_PEEK != 0
	for {
		switch {
		case d.device != nil:
			n, err = d.device.read(p)
			whole = n
		case d.kind == syscall.SOCK_DGRAM:
			n, whole, from, err = d.receive(p, peek)
		default:
			n, err = d.readStream(p, peek)
			whole = n
		}
		if flags&syscall.MSG_DONTWAIT != 0 || !d.block(Read, err) {
			return n, whole, from, err
		}
	}
}

// Send writes. A datagram goes to an address, or if that is zero to whom the
// socket is connected with.
func (k *Kernel) Send(fd int, p []byte, to Addr) (n int, err error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	if d.kind == syscall.SOCK_DGRAM {
		if (to == Addr{}) {
			to = d.peer
		}
		return d.send(p, to)
	}
	for {
		var c int
		if d.device != nil {
			c, err = d.device.write(p[n:])
		} else {
			c, err = d.writeStream(p[n:])
		}
		n += c
		if n < len(p) && !d.nonblock && (err == nil || d.block(Write, err)) {
			continue
		}
		if n > 0 {
			err = nil
		}
		return n, err
	}
}
