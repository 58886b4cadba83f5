//go:build linux

package kernel

import "time"

// Keep-alive, as in tcp(7). Only streams to remote machines need it: within a process
// nothing is lost, and no machine forgets a connection.

func (s *socket) userTimeout() instant {
	return instant(s.options[userTimeout]) * instant(time.Millisecond)
}

func (s *socket) idleTime() instant {
	return instant(s.option(keepIdle)) * instant(time.Second)
}

// watch starts the keep-alive timer when s is connected, or its options have changed.
func (s *socket) watch() {
	o := s.other
	if o == nil || o.far == nil || o.far.over || s.in == nil || s.options[keepAlive] == 0 {
		return
	}
	o.far.heard = max(o.far.heard, s.connected)
	if at := o.far.heard + s.idleTime(); o.far.stopProbe == nil || at < o.far.probeAt {
		o.probeAt(at)
	}
}

func (o *socket) probeAt(at instant) {
	o.far.unwatch()
	o.far.probeAt, o.far.stopProbe = at, o.k.net.alarm(at, o.probe)
}

func (c *far) unwatch() {
	if c.stopProbe != nil {
		c.stopProbe()
		c.stopProbe = nil
	}
}

// probe asks whether the far end is still there, if nothing was heard of it for long enough.
func (o *socket) probe(now instant) {
	s, c, l := o.other, o.far, &o.in.line
	idle := s.idleTime()
	switch {
	case s.options[keepAlive] == 0:
		c.unwatch()
	case len(c.outbound.queue) > 0: // retransmissions find out
		o.probeAt(now + idle)
	case now < c.heard+idle:
		c.probes = 0
		o.probeAt(c.heard + idle)
	case o.unanswered(now):
		if !l.loses() {
			c.outbound.transmit(packet{kind: packetReset, stream: c.stream}, now)
		}
		o.timeOut(now)
	case l.loses() || l.losesBack():
		c.probes++
		o.probeAt(now + instant(s.option(keepInterval))*instant(time.Second))
	default:
		c.probes = 0
		o.probeAt(now + idle)
		c.outbound.transmit(packet{kind: packetProbe, stream: c.stream}, now)
	}
}

// unanswered reports whether enough probes were in vain. TCP_USER_TIMEOUT overrides TCP_KEEPCNT.
func (o *socket) unanswered(now instant) bool {
	if d := o.other.userTimeout(); d != 0 {
		return o.far.probes > 0 && now >= o.far.heard+d
	}
	return o.far.probes >= o.other.option(keepCount)
}

// timeOut breaks a stream because its far end does not answer.
func (o *socket) timeOut(now instant) {
	if !o.far.over {
		o.out.late = true
		o.gone(now)
	}
}
