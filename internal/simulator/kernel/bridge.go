//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

// A bridge joins a simulated pipe, of which a child has one end, with a real one. Its two sides
// work at different times: [bridge.pump] in real time, and [bridge.exchange] in simulated time.
type bridge struct {
	fd    int   // the simulated end; -1 once closed
	real  int   // our end of the real pipe; likewise
	input bool  // the child reads
	pipe  *pipe // the simulated one

	data   []byte // on its way, at the start of a buffer of a fixed size
	eof    bool   // no input follows
	pollfd pollEntry
	zero   syscall.Timespec
}

const bridgeBuffer = 64 << 10

// connect replaces the simulated pipes among the files of a child by real ones, and returns those.
func (c *child) connect(k *Kernel, files []uintptr) (ends []int, err error) {
	made := map[uintptr]int{}
	for i, fd := range files {
		if fd = uintptr(k.files.aliases.resolve(int(fd))); !Simulated(int(fd)) {
			files[i] = fd
			continue
		}
		end, ok := made[fd]
		if !ok {
			var b *bridge
			if b, end, err = k.newBridge(int(fd)); err != nil {
				return ends, err
			}
			c.bridges, ends, made[fd] = append(c.bridges, b), append(ends, end), end
		}
		files[i] = uintptr(end)
	}
	return ends, nil
}

// newBridge makes one in place of a simulated descriptor. End is the real one for the child.
func (k *Kernel) newBridge(fd int) (b *bridge, end int, err error) {
	if _, err := k.Nonblock(fd); err != nil {
		return nil, -1, err
	}
	e := k.pipeAt(fd)
	if e == nil || e.open[Read] == e.open[Write] {
		k.confine("way to pass a socket to a child process")
		return nil, -1, syscall.EINVAL
	}
	input := e.open[Read]
	b = &bridge{input: input, pipe: e.pipe, data: make([]byte, 0, bridgeBuffer)}
	if end, b.real, err = realPipe(); err != nil {
		return nil, -1, err
	}
	if !input {
		end, b.real = b.real, end
	}
	if _, err = raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(b.real), B: syscall.F_SETFL, C: syscall.O_NONBLOCK}); err == nil {
		b.fd, err = k.Dup(fd)
	}
	if err != nil {
		closeRaw(end)
		b.closeReal()
		return nil, -1, err
	}
	if b.abandoned(k) {
		b.closeReal()
	}
	return b, end, nil
}

// abandoned reports whether nobody will read the output of the child, whose next write then has
// to get SIGPIPE.
func (b *bridge) abandoned(k *Kernel) bool {
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	return !b.input && !b.pipe.has(Read)
}

func realPipe() (r, w int, err error) {
	p := new([2]int32)
	_, err = raw(Args{Trap: syscall.SYS_PIPE2, A: heapAddress(p), B: syscall.O_CLOEXEC})
	return int(p[0]), int(p[1]), err
}

// heapAddress is address for any type.
func heapAddress[T any](p *T) uintptr { return address((*byte)(unsafe.Pointer(p))) }

// full reports whether the child has to wait until the program takes its output.
func (b *bridge) full() bool { return !b.input && len(b.data) == cap(b.data) }

// consume drops the first n bytes.
func (b *bridge) consume(n int) { b.data = b.data[:copy(b.data, b.data[n:])] }

// pump moves data between the buffer and the real pipe, and reports whether anything has happened.
func (b *bridge) pump() bool {
	if b.input {
		return b.real >= 0 && b.push()
	}
	return b.pull()
}

// pull takes the output of the child until the pipe is empty or the buffer full.
func (b *bridge) pull() (moved bool) {
	for b.real >= 0 && !b.full() {
		room := b.data[len(b.data):cap(b.data)]
		n, err := raw(Args{Trap: syscall.SYS_READ, A: uintptr(b.real), B: address(&room[0]), C: uintptr(len(room))})
		if err == syscall.EAGAIN {
			break
		}
		if b.data, moved = b.data[:len(b.data)+n], true; n == 0 {
			b.closeReal()
		}
	}
	return moved
}

// push gives the child what it can take of its input.
func (b *bridge) push() bool {
	if b.eof && len(b.data) == 0 || b.unread() {
		b.closeReal()
		return true
	}
	if len(b.data) == 0 {
		return false
	}
	n, _ := raw(Args{Trap: syscall.SYS_WRITE, A: uintptr(b.real), B: address(&b.data[0]), C: uintptr(len(b.data))}) // the pipe is full, or unread will say
	b.consume(n)
	return n > 0
}

// unread reports whether the real pipe has no reader any more.
func (b *bridge) unread() bool {
	b.pollfd.fd = int32(b.real) // with no events, only errors are reported
	n, _ := raw(Args{Trap: syscall.SYS_PPOLL, A: heapAddress(&b.pollfd), B: 1, C: heapAddress(&b.zero)})
	return n > 0
}

// exchange moves data between the buffer and the simulated pipe, which it closes after the real
// one if it may. It reports whether the child can now do what it could not before.
func (b *bridge) exchange(k *Kernel, mayClose bool) (stirred bool) {
	switch {
	case b.fd < 0:
		return false
	case b.input && b.real >= 0 && !b.eof && len(b.data) == 0:
		n, _, _, err := k.Receive(b.fd, b.data[:cap(b.data)], syscall.MSG_DONTWAIT)
		if err != syscall.EAGAIN {
			b.data, b.eof, stirred = b.data[:n], n == 0, true
		}
	case b.abandoned(k):
		b.data, stirred = b.data[:0], b.real >= 0
		b.closeReal()
	case !b.input && len(b.data) > 0:
		stirred = b.deliver(k)
	}
	if mayClose && b.real < 0 && (b.input || len(b.data) == 0) {
		b.close(k)
	}
	return stirred
}

// deliver gives the program what fits of the child's output.
func (b *bridge) deliver(k *Kernel) (stirred bool) {
	full := b.full()
	k.noteDenial(b.data)
	nonblock, _ := k.Nonblock(b.fd) // the descriptor is ours, but the flag is shared with the program
	k.SetNonblock(b.fd, true)
	n, _ := k.Write(b.fd, b.data) // the pipe is full, or has just been abandoned
	k.SetNonblock(b.fd, nonblock)
	b.consume(n)
	return full && n > 0
}

func (b *bridge) closeReal() {
	if b.real >= 0 {
		closeRaw(b.real)
		b.real = -1
	}
}

func (b *bridge) close(k *Kernel) {
	b.closeReal()
	k.Close(b.fd)
	b.fd, b.data = -1, nil
}
