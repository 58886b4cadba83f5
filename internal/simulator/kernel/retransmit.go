//go:build linux

package kernel

import (
	"slices"
	"time"
)

// A sender puts packets on a line to a remote machine, in order, and retransmits those that
// are lost. Each attempt is decided when it is made. Acknowledgments are not simulated: the
// sender knows whether a packet gets through.
type sender struct {
	line  *line
	owner *socket // the far end of its stream, or nil

	// inbound is set if it sends in the other direction, on behalf of a machine whose
	// program has ended: its kernel would still retransmit, but it has no process.
	inbound bool

	selected bool // the queue has a packet of a selected call

	queue []queued
	tries int     // how often the first in the queue was lost
	since instant // when it was lost first
	next  instant // when it is sent next
	stop  func()  // cancels that
}

// A queued packet waits until it leaves, or until those before it get through.
type queued struct {
	packet
	leaves instant
}

// How long Linux waits before the first retransmission, and at most: the timeout doubles
// each time. After 15 retransmissions it gives up.
const (
	minRTO         = instant(200 * time.Millisecond)
	maxRTO         = instant(120 * time.Second)
	unacknowledged = instant(924600 * time.Millisecond)
)

func rto(tries int) instant { return min(minRTO<<min(tries, 10), maxRTO) }

// lookahead is how long before it leaves a packet is committed to the wire, which spares
// most packets a timer. A fault that begins within that time does not affect it.
const lookahead = instant(time.Millisecond)

// send sends a packet that leaves at an instant, or later. It does not keep p.data.
func (t *sender) send(p packet, leaves instant) {
	n := t.line.net
	idle, due := len(t.queue) == 0, leaves <= n.present()+lookahead
	var late instant
	if p.kind == packetData && !t.inbound {
		late = t.line.to.jitter()
	}
	if idle && due && !t.loses() {
		t.transmit(p, leaves+late)
		return
	}
	p.data = append([]byte(nil), p.data...)
	t.queue, t.selected = append(t.queue, queued{p, leaves + late}), t.selected || n.selected()
	switch {
	case !idle:
		return
	case due:
		t.backOff(leaves)
	default:
		t.resumeAt(leaves)
	}
	n.wire.waiting = append(n.wire.waiting, t)
}

// loses draws whether an attempt fails. One that takes longer than the sender waits does too.
func (t *sender) loses() bool {
	if t.inbound {
		return t.line.losesBack()
	}
	if t.line.loses() {
		return true
	}
	d := t.line.slower()
	return d > 0 && d > t.patience()
}

// transmit puts a packet on the wire that gets through.
func (t *sender) transmit(p packet, leaves instant) {
	l := t.line
	at := leaves + l.takes()
	if t.inbound {
		l.to.receive(p, at)
		return
	}
	if t.owner != nil {
		at = max(at, l.last)
		l.last, t.owner.far.heard = at, leaves
	}
	l.to.post(p, at)
}

// patience is how long a packet is retransmitted in vain before the connection breaks.
func (t *sender) patience() instant {
	if t.owner != nil && !t.inbound {
		if d := t.owner.other.userTimeout(); d != 0 {
			return d
		}
	}
	return unacknowledged
}

// backOff is called when an attempt has failed.
func (t *sender) backOff(now instant) {
	if t.tries == 0 {
		t.since = now
	}
	t.resumeAt(min(now+rto(t.tries), t.since+t.patience()))
	t.tries++
}

func (t *sender) resumeAt(at instant) {
	t.next = at
	t.stop = t.line.net.alarm(at, t.resume)
}

// resume makes the next attempt. All packets that are due share its fate.
func (t *sender) resume(now instant) {
	t.line.net.resend(t.selected)
	defer t.line.net.resend(false)
	switch {
	case t.tries > 0 && now >= t.since+t.patience():
		t.discard()
		if t.owner != nil && !t.inbound {
			t.owner.timeOut(now)
		}
		return
	case t.loses():
		t.backOff(now)
		return
	}
	t.tries = 0
	for len(t.queue) > 0 && t.queue[0].leaves <= now+lookahead {
		q := t.queue[0]
		t.transmit(q.packet, max(q.leaves, now))
		if len(t.queue) > 0 { // unless a reset has emptied it
			t.queue[0], t.queue = queued{}, t.queue[1:]
		}
	}
	if len(t.queue) > 0 {
		t.resumeAt(t.queue[0].leaves)
	} else {
		t.discard()
	}
}

// discard drops all that waits.
func (t *sender) discard() {
	if t.stop == nil {
		return
	}
	t.stop()
	t.queue, t.tries, t.stop, t.selected = nil, 0, nil, false
	w := &t.line.net.wire
	w.waiting = without(w.waiting, t)
}

// bequeath hands what waits to the machine that it is for, as this process ends. There
// [remote.inherit] goes on with it.
func (t *sender) bequeath(now instant) {
	l := t.line
	at := max(t.next, l.last, now+instant(l.base))
	for _, q := range t.queue {
		at = max(at, q.leaves)
		if q.orphan = byte(1 + min(t.tries, 100)); !t.inbound {
			l.to.post(q.packet, at)
		}
	}
	t.discard()
}

// inherit sends on behalf of the machine a packet that its program has left behind.
func (r *remote) inherit(p packet, leaves instant) {
	o := r.k.net.wire.streams[p.stream]
	if o == nil {
		return
	}
	t, tries := &o.far.inbound, int(p.orphan)-1
	if p.orphan = 0; len(t.queue) == 0 {
		t.tries, t.since = tries, leaves
	}
	t.send(p, leaves)
}

// reaches is when a packet that first arrived at a machine that was off is retransmitted
// after the machine is on.
func reaches(arrived, on instant) instant {
	for tries := 0; arrived < on; tries++ {
		arrived += rto(tries)
	}
	return arrived
}

// alarm calls f at an instant, with the network locked, unless stop was called before.
func (n *Network) alarm(at instant, f func(now instant)) (stop func()) {
	stopped := false
	cancel := startAlarm(n, at, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if !stopped {
			f(max(n.now(), at))
		}
	})
	return func() {
		stopped = true
		cancel()
	}
}

// startAlarm calls f in a goroutine at an instant. A simulated process has its own, whose
// goroutine is neither delayed nor paused with the program.
var startAlarm = func(n *Network, at instant, f func()) (cancel func() bool) {
	return time.AfterFunc(time.Duration(at-n.now()), f).Stop
}

// without removes v from a list, in place.
func without[T comparable](list []T, v T) []T {
	if i := slices.Index(list, v); i >= 0 {
		return slices.Delete(list, i, i+1)
	}
	return list
}
