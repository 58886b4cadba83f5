//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
	"unsafe"
)

// An epoll instance watches simulated descriptors. An edge-triggered one may report
// more often than on Linux, but never less.
type epoll struct {
	self  *socket
	items []*interest // those that were reported last are at the end
}

// An interest is one descriptor in an epoll instance.
type interest struct {
	fd    int
	s     *socket
	event syscall.EpollEvent
	spent bool // by EPOLLONESHOT

	// An edge-triggered interest that was reported is quiet until its socket is woken
	// again, or something arrives that was on its way.
	quiet bool
	wakes uint64
	due   instant
}

const edgeTriggered = 1 << 31 // EPOLLET, which is negative in package syscall on amd64

// pending are the events that epoll_wait would report.
func (i *interest) pending(now instant) uint32 {
	if i.s.refs == 0 || i.spent || i.quiet && i.wakes == i.s.wakes && !i.due.passed(now) {
		return 0
	}
	return uint32(i.s.events(now)) & (i.event.Events | pollErr | pollHup)
}

func (e *epoll) ready(m Mode, now instant) (ready bool, next instant) {
	if m == Write {
		return false, 0
	}
	for _, i := range e.items {
		if i.pending(now) != 0 {
			return true, now
		}
		if at := i.s.upcoming(now); at != 0 && (next == 0 || at < next) {
			next = at
		}
	}
	return false, next
}

func (e *epoll) events(now instant) int16 {
	ready, _ := e.ready(Read, now)
	return int16(bitIf(ready, pollIn))
}

func (e *epoll) read([]byte) (int, error)  { return 0, syscall.EINVAL }
func (e *epoll) write([]byte) (int, error) { return 0, syscall.EINVAL }

func (e *epoll) close(instant) { e.remove(func(*interest) bool { return true }) }

func (e *epoll) remove(which func(*interest) bool) {
	e.items = slices.DeleteFunc(e.items, func(i *interest) bool {
		if !which(i) {
			return false
		}
		i.s.watchers = without(i.s.watchers, e.self)
		return true
	})
}

// watches reports whether s is o, or an epoll instance that leads to it.
func (s *socket) watches(o *socket) bool {
	return s == o || slices.ContainsFunc(o.watchers, s.watches)
}

func (k *Kernel) callEpollCreate(a Args) (int, error) {
	if int32(a.A) <= 0 {
		return 0, syscall.EINVAL
	}
	return k.callEpollCreate1(Args{})
}

func (k *Kernel) callEpollCreate1(a Args) (int, error) {
	if a.A&^syscall.EPOLL_CLOEXEC != 0 {
		return 0, syscall.EINVAL
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	e, fd := new(epoll), 0
	e.self, fd = k.addDevice(e, a.A)
	return fd, nil
}

// getEpoll is get for an epoll instance.
func (k *Kernel) getEpoll(fd uintptr) (*epoll, error) {
	d, err := k.get(int(fd))
	if err != nil {
		return nil, err
	}
	e, ok := d.device.(*epoll)
	if !ok {
		return nil, syscall.EINVAL
	}
	e.remove(func(i *interest) bool { return i.s.refs == 0 })
	return e, nil
}

func (k *Kernel) callEpollCtl(a Args) (int, error) {
	fd := k.Resolve(int(int32(a.C)))
	e, err := k.getEpoll(a.A)
	defer k.net.mu.Unlock()
	d := k.descriptor(fd)
	switch {
	case err != nil:
		return 0, err
	case fd >= 0 && !Simulated(fd):
		k.net.refuse("epoll for a real descriptor" + caller())
		return 0, syscall.EPERM // as for a regular file
	case d == nil:
		return 0, syscall.EBADF
	case d.socket == e.self:
		return 0, syscall.EINVAL
	}
	same := func(i *interest) bool { return i.fd == fd && i.s == d.socket }
	at := slices.IndexFunc(e.items, same)
	switch add := a.B == syscall.EPOLL_CTL_ADD; {
	case !add && a.B != syscall.EPOLL_CTL_MOD && a.B != syscall.EPOLL_CTL_DEL:
		return 0, syscall.EINVAL
	case add && at >= 0:
		return 0, syscall.EEXIST
	case add && d.watches(e.self):
		return 0, syscall.ELOOP
	case !add && at < 0:
		return 0, syscall.ENOENT
	}
	if e.remove(same); a.B != syscall.EPOLL_CTL_DEL {
		e.items = append(e.items, &interest{fd: fd, s: d.socket, event: *(*syscall.EpollEvent)(pointer(a.D))})
		d.watchers = append(d.watchers, e.self)
		e.self.wake(Read, k.net.now())
	}
	return 0, nil
}

func (k *Kernel) callEpollWait(a Args) (int, error) {
	e, err := k.getEpoll(a.A)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return 0, err
	case int32(a.C) <= 0:
		return 0, syscall.EINVAL
	}
	now := k.net.now()
	deadline := deadlineAfter(now, time.Duration(int32(a.D))*time.Millisecond)
	for ; ; now = k.net.now() {
		ready, next := e.ready(Read, now)
		if ready || deadline.passed(now) {
			return e.report(unsafe.Slice((*syscall.EpollEvent)(pointer(a.B)), int32(a.C)), now), nil
		}
		e.self.queues[Read].sleep(k.net, next, deadline)
	}
}

// report stores as many pending events as fit. The others come first next time.
func (e *epoll) report(events []syscall.EpollEvent, now instant) int {
	var reported []*interest
	e.items = slices.DeleteFunc(e.items, func(i *interest) bool {
		bits := i.pending(now)
		if bits == 0 || len(reported) == len(events) {
			return false
		}
		event := i.event
		event.Events = bits
		events[len(reported)], reported = event, append(reported, i)
		i.spent = i.event.Events&syscall.EPOLLONESHOT != 0
		i.quiet, i.wakes, i.due = i.event.Events&edgeTriggered != 0, i.s.wakes, i.s.upcoming(now)
		return true
	})
	e.items = append(e.items, reported...)
	return len(reported)
}
