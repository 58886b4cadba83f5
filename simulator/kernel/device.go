//go:build linux

package kernel

// A device is what a simulated descriptor refers to if that is not a socket. Its methods
// are called with the network locked. Read and write answer EAGAIN instead of waiting.
type device interface {
	// ready reports whether a call would not answer EAGAIN. If it would, next is when
	// that changes by itself; zero is never.
	ready(m Mode, now instant) (ready bool, next instant)

	// events are the bits that poll reports.
	events(now instant) int16

	read(p []byte) (int, error)
	write(p []byte) (int, error)
	close(now instant)
}
