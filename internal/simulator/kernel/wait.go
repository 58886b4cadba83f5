//go:build linux

package kernel

import (
	"errors"
	"syscall"
	"time"
)

// A Mode is what somebody waits for.
type Mode int

const (
	Read  Mode = iota // data, a connection to accept, or the end
	Write             // room in the buffer, or the outcome of a connect
)

// How waiting ends if what one waits for does not come.
var (
	ErrDeadline  = errors.New("kernel: deadline exceeded")
	ErrUnblocked = errors.New("kernel: wait given up")
)

// A queue holds who waits for one mode of a socket.
type queue struct {
	sleepers []*sleeper
	spare    *sleeper
}

// A sleeper waits for a timer of its own. It is set to the instant when
// something will arrive: a packet wakes its reader once, and while nothing is
// on the way there is no timer at all, so that a deadlock is seen as one.
type sleeper struct {
	timer *time.Timer
	until instant
}

func newSleeper() *sleeper {
	w := &sleeper{timer: time.NewTimer(time.Second)} // a longer one would pass for a timer of the server
	w.timer.Stop()
	return w
}

// sleep returns when the timer fires. The network is unlocked meanwhile.
func (w *sleeper) sleep(n *Network) {
	n.mu.Unlock()
	<-w.timer.C
	n.mu.Lock()
	w.timer.Stop()
}

// by lets w look again at an instant, or earlier.
func (w *sleeper) by(n *Network, at instant) {
	if at == 0 || w.until != 0 && w.until <= at {
		return
	}
	w.until = at
	w.timer.Reset(time.Duration(max(at-n.now(), 0)))
}

// wake lets all who wait for s look again at an instant. A machine in another
// process hears what has changed.
func (s *socket) wake(m Mode, at instant) {
	if s.far != nil {
		s.forward()
		return
	}
	for _, w := range s.queues[m].sleepers {
		w.by(s.k.net, at)
	}
	s.wakes++
	for _, w := range s.watchers {
		w.wake(Read, at)
	}
}

// sleep returns at one of two instants, of which zero is never, or after a
// wake. The network is unlocked meanwhile.
func (q *queue) sleep(n *Network, a, b instant) {
	w := q.spare
	q.spare = nil
	if w == nil {
		w = newSleeper()
	}
	w.until = 0
	q.sleepers = append(q.sleepers, w)
	w.by(n, a)
	w.by(n, b)
	w.sleep(n)
	q.sleepers, q.spare = without(q.sleepers, w), w
}

// Wait returns nil when a call that answered EAGAIN is worth another try.
func (k *Kernel) Wait(fd int, m Mode) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	for {
		if err := d.given(m); err != nil {
			return err
		}
		now := k.net.now()
		ready, next := d.ready(m, now)
		if ready {
			return nil
		}
		d.queues[m].sleep(k.net, next, d.deadline[m])
	}
}

// Given says at once how a Wait would end that need not wait for anything.
func (k *Kernel) Given(fd int, m Mode) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	return d.given(m)
}

func (d *descriptor) given(m Mode) error {
	switch {
	case d.unblocked:
		return ErrUnblocked
	case d.deadline[m] != 0 && d.deadline[m] <= d.k.net.now():
		workFor(0) // as after any other timer
		return ErrDeadline
	}
	return nil
}

// SetDeadline ends each Wait for a mode of the descriptor after a time, which
// may have passed. Zero: no deadline.
func (k *Kernel) SetDeadline(fd int, m Mode, in time.Duration) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	d.deadline[m] = 0
	if in != 0 && in < 1<<62 { // more than a century is never, and the sum would overflow
		d.deadline[m] = max(k.net.now()+instant(in), 1)
		d.wake(m, d.deadline[m])
	}
	return nil
}

// Unblock ends each Wait for the descriptor, now and later. Who is about to close it calls this.
func (k *Kernel) Unblock(fd int) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	d.unblocked = true
	for m := range d.queues {
		d.wake(Mode(m), k.net.now())
	}
	return nil
}

// block waits within a system call, as for a descriptor without O_NONBLOCK. It
// reports whether the call is to be made again: not after SO_RCVTIMEO or SO_SNDTIMEO.
func (d *descriptor) block(m Mode, err error) bool {
	if err != syscall.EAGAIN || d.nonblock {
		return false
	}
	n := d.k.net
	now, deadline := n.now(), instant(0)
	if timeout := d.options[timeouts[m]]; timeout != 0 {
		deadline = now + instant(timeout)
	}
	for ; !deadline.passed(now); now = n.now() {
		ready, next := d.ready(m, now)
		if !ready {
			d.queues[m].sleep(n, next, deadline)
		}
		if ready || deadline == 0 {
			return true
		}
	}
	return false
}
