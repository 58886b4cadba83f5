//go:build linux

package kernel

import (
	"encoding/binary"
	"math"
	"syscall"
)

// An eventfd is a counter that can be waited for.
type eventfd struct {
	self      *socket
	count     uint64
	semaphore bool   // a read takes 1, not all
	wanted    uint64 // what a writer could not add
}

func (k *Kernel) callEventfd(a Args) (int, error) {
	const semaphore = 1 // EFD_SEMAPHORE
	if a.B&^(semaphore|syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0 {
		return 0, syscall.EINVAL
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	e, fd := &eventfd{count: uint64(uint32(a.A)), semaphore: a.B&semaphore != 0}, 0
	e.self, fd = k.addDevice(e, a.B)
	return fd, nil
}

func (e *eventfd) fits(n uint64) bool { return n < math.MaxUint64-e.count }

func (e *eventfd) ready(m Mode, _ instant) (bool, instant) {
	return m == Read && e.count > 0 || m == Write && e.fits(e.wanted), 0
}

func (e *eventfd) events(instant) int16 {
	return int16(bitIf(e.count > 0, pollIn) | bitIf(e.fits(1), pollOut))
}

func (e *eventfd) read(p []byte) (int, error) {
	n := e.count
	switch {
	case len(p) < 8:
		return 0, syscall.EINVAL
	case n == 0:
		return 0, syscall.EAGAIN
	case e.semaphore:
		n = 1
	}
	e.count -= n
	binary.LittleEndian.PutUint64(p, n)
	e.self.wake(Write, e.self.k.net.now())
	return 8, nil
}

func (e *eventfd) write(p []byte) (int, error) {
	if len(p) != 8 || binary.LittleEndian.Uint64(p) == math.MaxUint64 {
		return 0, syscall.EINVAL
	}
	if e.wanted = binary.LittleEndian.Uint64(p); !e.fits(e.wanted) {
		return 0, syscall.EAGAIN
	}
	e.count, e.wanted = e.count+e.wanted, 0
	e.self.wake(Read, e.self.k.net.now())
	return 8, nil
}

func (e *eventfd) close(instant) {}
