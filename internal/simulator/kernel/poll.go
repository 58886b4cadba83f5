//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
	"unsafe"
)

// A pollEntry is a struct pollfd.
type pollEntry struct {
	fd              int32
	events, revents int16
}

func (k *Kernel) callPoll(a Args) (int, error) {
	return k.callPollFor(a, time.Duration(int32(a.C))*time.Millisecond)
}

func (k *Kernel) callPpoll(a Args) (int, error) {
	timeout, err := timeoutAt(a.C)
	if err != nil {
		return 0, err
	}
	return k.callPollFor(a, timeout)
}

// timeoutAt reads a struct timespec. Without one the timeout is negative: there is none.
func timeoutAt(p uintptr) (time.Duration, error) {
	switch t := (*syscall.Timespec)(pointer(p)); {
	case t == nil:
		return -1, nil
	case t.Sec < 0 || t.Nsec < 0 || t.Nsec >= 1e9:
		return 0, syscall.EINVAL
	default:
		return time.Duration(min(t.Sec, 1<<32))*time.Second + time.Duration(t.Nsec), nil
	}
}

// callPollFor is poll. The files are locked, except meanwhile.
func (k *Kernel) callPollFor(a Args, timeout time.Duration) (int, error) {
	if a.B > mostDescriptors {
		return 0, syscall.EINVAL
	}
	entries := slices.Clone(unsafe.Slice((*pollEntry)(pointer(a.A)), a.B))
	n, err := k.pollAliases(entries, timeout)
	given := unsafe.Slice((*pollEntry)(pointer(a.A)), a.B)
	for i := range given {
		given[i].revents = entries[i].revents
	}
	return n, err
}

// pollAliases is poll for descriptors that may be aliases, which it replaces.
func (k *Kernel) pollAliases(entries []pollEntry, timeout time.Duration) (int, error) {
	for i := range entries {
		entries[i].fd = int32(k.files.aliases.resolve(int(entries[i].fd)))
	}
	k.files.Unlock()
	defer k.files.Lock()
	return k.poll(entries, timeout)
}

// awaitInput lets other goroutines run until a read of a real descriptor, such as a terminal,
// would not block: one of them may be the writer. The files are locked, except meanwhile.
func (k *Kernel) awaitInput(fd int) error {
	entries := []pollEntry{{fd: int32(fd), events: pollIn}}
	if _, err := pollReal(entries, 0); err != nil || entries[0].revents != 0 {
		return errPass
	}
	flags, err := raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_GETFL})
	if err != nil || flags&syscall.O_NONBLOCK != 0 || flags&syscall.O_ACCMODE == syscall.O_WRONLY {
		return errPass
	}
	k.files.Unlock()
	defer k.files.Lock()
	if _, err := k.poll(entries, -1); err != nil {
		return err
	}
	return errPass
}

// realPollStep is how long poll waits at a time for a real descriptor, in real and in simulated time.
const realPollStep = time.Millisecond

// poll waits until some descriptors have events, and returns how many.
func (k *Kernel) poll(entries []pollEntry, timeout time.Duration) (int, error) {
	n := k.net
	n.mu.Lock()
	defer n.mu.Unlock()
	deadline := deadlineAfter(n.now(), timeout)
	for patience := time.Duration(0); ; patience = realPollStep {
		anyReal, err := pollReal(entries, patience)
		now := n.now()
		found, sockets := k.pollSimulated(entries, now)
		if found > 0 || err != nil || deadline.passed(now) {
			return found, err
		}
		until := deadline
		if step := now + instant(realPollStep); anyReal {
			n.leak("polls a real descriptor")
			if until == 0 || step < until {
				until = step
			}
		}
		n.sleepOn(sockets, now, until)
	}
}

// deadlineAfter is when a timeout ends. A negative one never does.
func deadlineAfter(now instant, timeout time.Duration) instant {
	if timeout < 0 {
		return 0
	}
	return now + instant(timeout)
}

// pollReal asks Linux for the events of the real descriptors, and reports whether there are any.
func pollReal(entries []pollEntry, patience time.Duration) (anyReal bool, err error) {
	for i := range entries {
		entries[i].revents = 0
		anyReal = anyReal || entries[i].fd >= 0 && !Simulated(int(entries[i].fd))
	}
	if !anyReal {
		return false, nil
	}
	real, timeout := slices.Clone(entries), syscall.NsecToTimespec(int64(patience))
	for i := range real {
		if Simulated(int(real[i].fd)) {
			real[i].fd = -1
		}
	}
	_, err = raw(Args{Trap: syscall.SYS_PPOLL, A: heapAddress(&real[0]), B: uintptr(len(real)), C: heapAddress(&timeout)})
	for i := range real {
		entries[i].revents = real[i].revents
	}
	return true, ignore(syscall.EINTR, err)
}

// pollSimulated fills in the events of the simulated descriptors. It returns how many
// entries have events, and the sockets.
func (k *Kernel) pollSimulated(entries []pollEntry, now instant) (found int, sockets []*socket) {
	for i := range entries {
		e := &entries[i]
		if d := k.descriptor(int(e.fd)); d != nil {
			e.revents = d.events(now) & (e.events | pollErr | pollHup)
			sockets = append(sockets, d.socket)
		} else if Simulated(int(e.fd)) {
			e.revents = pollNval
		}
		if e.revents != 0 {
			found++
		}
	}
	return found, sockets
}

// sleepOn returns when something may have happened to one of several sockets, or at a
// deadline, of which zero is never. The network is unlocked meanwhile.
func (n *Network) sleepOn(sockets []*socket, now, deadline instant) {
	w := newSleeper()
	w.by(n, deadline)
	for _, s := range sockets {
		w.by(n, s.upcoming(now))
		for m := range s.queues {
			s.queues[m].sleepers = append(s.queues[m].sleepers, w)
		}
	}
	w.sleep(n)
	for _, s := range sockets {
		for m := range s.queues {
			s.queues[m].sleepers = without(s.queues[m].sleepers, w)
		}
	}
}
