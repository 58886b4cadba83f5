//go:build linux

package kernel

// The bits of struct pollfd, which are those of epoll too.
const (
	pollIn     = 0x1
	pollOut    = 0x4
	pollErr    = 0x8
	pollHup    = 0x10
	pollNval   = 0x20
	pollRdNorm = 0x40
	pollWrNorm = 0x100
	pollRdHup  = 0x2000
)

// ready reports whether a call would not answer EAGAIN. If it would, next is
// when that may change by itself; zero is never.
func (s *socket) ready(m Mode, now instant) (ready bool, next instant) {
	switch {
	case s.device != nil:
		return s.device.ready(m, now)
	case s.connected > now:
	case m == Read:
		ready = s.readable(now)
	default:
		ready = s.writable(now)
	}
	if ready {
		return true, now
	}
	if m == Write && s.in != nil && s.connected <= now { // data that arrives is of no interest
		return false, s.in.reset
	}
	return false, s.upcoming(now)
}

func (s *socket) readable(now instant) bool {
	switch {
	case s.listener != nil:
		return s.listener.next().passed(now) || s.shut[Read] && !s.nonblock
	case s.connects() && s.in == nil && (s.inet() || s.other == nil): // the call will say what is wrong
		return true
	case s.stream():
		return s.in.next().passed(now) || s.shut[Read] || s.err != nil
	}
	return s.mail.next().passed(now) || s.err != nil || s.shut[Read] && (s.connects() || !s.nonblock)
}

func (s *socket) writable(now instant) bool {
	switch {
	case s.shut[Write]:
		return true
	case s.awaits != nil:
		return s.fits(s.awaits)
	case s.out != nil:
		return s.out.roomy() || s.tcp() && s.in.reset.passed(now)
	}
	return s.charged <= s.option(sendBuffer)/4 || s.err != nil
}

// upcoming is the first instant after now at which something arrives for s. Zero: nothing is on its way.
func (s *socket) upcoming(now instant) (next instant) {
	at := func(t instant) {
		if t > now && t != unanswered && (next == 0 || t < next) {
			next = t
		}
	}
	switch at(s.connected); {
	case s.device != nil:
		for m := range s.queues {
			_, t := s.device.ready(Mode(m), now)
			at(t)
		}
	case s.listener != nil:
		for _, o := range s.listener.pending {
			at(o.connected)
		}
	case s.in != nil:
		at(s.in.arriving(now))
		at(s.in.fin)
		at(s.in.reset)
	default:
		for i := 0; i < len(s.mail.letters) && next == 0; i++ {
			at(s.mail.letters[i].at)
		}
	}
	return next
}

// events are the bits that poll reports for s.
func (s *socket) events(now instant) (events int16) {
	set := func(bits int16, on bool) {
		if on {
			events |= bits
		}
	}
	shut := s.shut
	switch {
	case s.device != nil:
		events = s.device.events(now)
	case s.listener != nil:
		set(pollIn, s.listener.next().passed(now))
	case s.connected > now:
	case s.tcp():
		if s.in != nil && s.in.finished(now) {
			shut[Read] = true
		}
		if s.over(now) && (s.in != nil || s.connecting) {
			shut = [2]bool{true, true}
		}
		set(pollHup, s.over(now))
		set(pollIn, s.in != nil && s.in.unread(now))
		set(pollOut, s.writable(now))
	case s.stream():
		set(pollHup, s.other == nil)
		set(pollIn, s.in != nil && s.in.unread(now))
		set(pollOut, s.out == nil || s.out.roomy())
	default:
		set(pollHup, s.connects() && s.other == nil)
		set(pollIn, s.mail.next().passed(now))
		set(pollOut, s.charged <= s.option(sendBuffer)/4 && (s.other == nil || s.fits(s.other)))
	}
	set(pollIn|pollRdHup, shut[Read])
	set(pollHup, shut[Read] && shut[Write])
	set(pollErr, s.pendingError(now) != nil)
	set(pollRdNorm, events&pollIn != 0)
	set(pollWrNorm, events&pollOut != 0)
	return events
}

// buffered is how much the next reads can get, as FIONREAD says: of a datagram socket only the first one.
func (s *socket) buffered(now instant) (n int) {
	if s.in != nil {
		for _, g := range s.in.segments {
			if g.at <= now {
				n += g.rest()
			}
		}
	}
	for i, l := range s.mail.letters {
		if l.at <= now && (i == 0 || s.connects()) {
			n += len(l.data)
		}
	}
	return n
}
