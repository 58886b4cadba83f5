//go:build linux

package kernel

import "syscall"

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

// addDevice gives a device a descriptor, with O_NONBLOCK and O_CLOEXEC as in flags. The network is locked.
func (k *Kernel) addDevice(d device, flags uintptr) (s *socket, fd int) {
	s = &socket{k: k, device: d, nonblock: flags&syscall.O_NONBLOCK != 0}
	fd = k.add(s)
	k.descriptor(fd).cloexec = flags&syscall.O_CLOEXEC != 0
	return s, fd
}

// deviceAt is the device that a descriptor refers to, or nil.
func (k *Kernel) deviceAt(fd int) device {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return nil
	}
	return d.device
}
