//go:build linux

package kernel

// TCP_USER_TIMEOUT also limits how long data may wait for a reader whose buffer is full, that is,
// for a window of zero. Linux counts from its first probe of the window, and begins again
// whenever the window opens (tcp_probe_timer).

// firstWindowProbe is how long after the window has closed Linux first probes it.
const firstWindowProbe = minRTO

// watchWindow starts the timer of s if more is unread than the buffer at the other end holds.
func (s *socket) watchWindow() {
	if s.out != nil && s.out.stopWatching == nil && s.mayBeStalled() {
		s.checkWindowAt(s.windowDeadline(s.k.net.present()))
	}
}

// mayBeStalled reports whether s has a timeout, and data that may be waiting for the window.
// A remote machine may have read more than it has acknowledged.
func (s *socket) mayBeStalled() bool {
	return s.userTimeout() != 0 && s.out.reset == 0 && s.in.reset == 0 && s.out.size > s.other.option(receiveBuffer)
}

// windowDeadline is when s gives up on a window that has been closed since an instant.
func (s *socket) windowDeadline(closed instant) instant {
	return closed + firstWindowProbe + s.userTimeout()
}

func (s *socket) checkWindowAt(at instant) {
	if stop := s.out.stopWatching; stop != nil {
		stop()
	}
	s.out.stopWatching = s.k.net.alarm(at, s.checkWindow)
}

// checkWindow finds out since when the window is closed. A remote machine has to be asked.
func (s *socket) checkWindow(now instant) {
	s.out.stopWatching = nil
	switch c := s.other.far; {
	case !s.mayBeStalled():
	case c == nil:
		s.windowClosed(s.other.fullSince(), now)
	case c.over || c.down:
	case c.off: // probes go unanswered
		c.outbound.send(packet{kind: packetProbe, stream: c.stream}, now)
	default:
		c.tell(packetAskWindow, 0, now)
	}
}

// tell sends a packet about the window. It draws no latency, so that a question whose answer
// changes nothing leaves the other packets of the stream as they were.
func (c *far) tell(kind packetKind, since, leaves instant) {
	c.wire(packet{kind: kind, stream: c.stream, n: uint64(since)}, leaves+instant(c.line.base))
}

// fullSince returns since when data has been waiting for s to read, or 0 if all fits into its buffer.
func (s *socket) fullSince() instant {
	room := s.option(receiveBuffer)
	for _, g := range s.in.segments {
		if room -= g.rest(); room < 0 {
			return max(g.at, s.in.lastRead)
		}
	}
	return 0
}

// windowClosed tells s since when its window has been closed. Zero means that it is open.
func (s *socket) windowClosed(since, now instant) {
	switch c := s.other.far; {
	case !s.mayBeStalled():
	case since != 0 && now >= s.windowDeadline(since):
		s.giveUp(now)
	case since != 0:
		s.checkWindowAt(s.windowDeadline(since))
	case c != nil && (len(c.outbound.queue) > 0 || s.out.line.last > now): // what is on its way may close it
		s.checkWindowAt(now + s.userTimeout())
	}
}

// giveUp breaks the connection with ETIMEDOUT, and drops the data that waits. Linux resets the other
// end only when that has made room and says so. Here the reset is sent at once.
func (s *socket) giveUp(now instant) {
	o := s.other
	if c := o.far; c != nil {
		c.reset(c.stream, now)
		o.timeOut(now)
		return
	}
	s.in.late = true
	o.breaks(now)
	s.hangUp(now)
}
