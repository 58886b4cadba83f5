//go:build linux

package kernel

import "syscall"

// programRandom draws a number for the program. In a simulated process it is the stream of
// crypto/rand, which each event of a run reseeds.
var programRandom = func(k *Kernel) uint64 { return draw(&k.random) }

// fillRandom is the source of getrandom, /dev/random and /dev/urandom.
func (k *Kernel) fillRandom(b []byte) int {
	for i := range b {
		b[i] = byte(programRandom(k) >> 32)
	}
	return len(b)
}

func (k *Kernel) callGetrandom(a Args) (int, error) { return k.fillRandom(memory(a.A, a.B)), nil }

// readsRandom reports whether a real descriptor is open for reading a random device. It goes by the
// device's number: the name may be any, and in a shared process another kernel may have opened it.
func (f *files) readsRandom(fd int) bool {
	const random, urandom = 1<<8 | 8, 1<<8 | 9
	st, err := f.fstat(fd)
	if err != nil || kindOf(st) != syscall.S_IFCHR || st.Rdev != random && st.Rdev != urandom {
		return false
	}
	flags, err := raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_GETFL})
	return err == nil && flags&syscall.O_ACCMODE != syscall.O_WRONLY && flags&pathOnly == 0
}

// readRandom is any call that reads from a random device.
func (k *Kernel) readRandom(a Args) (n int) {
	if !vectored(a.Trap) {
		return k.fillRandom(memory(a.B, a.C))
	}
	for i := range int(a.C) {
		n += k.fillRandom(buffer((*syscall.Iovec)(pointer(a.B)), i))
	}
	return n
}
