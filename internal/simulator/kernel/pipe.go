//go:build linux

package kernel

import (
	"slices"
	"syscall"
)

// A pipe is the buffer of an anonymous pipe or of a FIFO. The lock of the network protects it.
type pipe struct {
	data   []byte // unread from head on
	head   int
	size   int
	ends   []*pipeEnd
	opened [2]int         // how many ends for reading and for writing it has had
	joined chan struct{}  // closed when the next one opens
	status syscall.Stat_t // what fstat says
}

// A pipeEnd is a pipe that is open for reading, for writing, or for both.
type pipeEnd struct {
	*pipe
	s    *socket
	open [2]bool // by Mode
}

const (
	pipeSize    = 64 << 10
	maxPipeSize = 1 << 20 // /proc/sys/fs/pipe-max-size
	pipeAtomic  = 4096    // PIPE_BUF: so much is written in one piece
)

func newPipe() *pipe {
	return &pipe{size: pipeSize, status: syscall.Stat_t{Mode: syscall.S_IFIFO | 0o600, Nlink: 1, Blksize: blockSize}}
}

// Pipe makes one that does not block. What is written to w can be read from r.
func (k *Kernel) Pipe() (r, w int, err error) {
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	p := newPipe()
	return k.addEnd(p, syscall.O_RDONLY|syscall.O_NONBLOCK), k.addEnd(p, syscall.O_WRONLY|syscall.O_NONBLOCK), nil
}

func (k *Kernel) callPipe2(a Args) (int, error) {
	switch {
	case a.A == 0:
		return 0, syscall.EFAULT
	case uint32(a.B)&^(syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0:
		return 0, syscall.EINVAL
	}
	r, w, err := k.Pipe()
	if err != nil {
		return 0, err
	}
	return 0, k.giveTwo(a.A, r, w, a.B)
}

// openPipe opens an end of a pipe with the flags of open.
func (k *Kernel) openPipe(p *pipe, flags uintptr) (fd int) {
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	return k.addEnd(p, flags)
}

func (k *Kernel) addEnd(p *pipe, flags uintptr) (fd int) {
	access := flags & syscall.O_ACCMODE
	e := &pipeEnd{pipe: p, open: [2]bool{Read: access != syscall.O_WRONLY, Write: access != syscall.O_RDONLY}}
	e.s, fd = k.addDevice(e, flags)
	p.ends = append(p.ends, e)
	if p.status.Ino == 0 {
		p.status.Ino = e.s.inode
	}
	for m, open := range e.open {
		if open {
			p.opened[m]++
		}
	}
	if p.joined != nil {
		close(p.joined)
		p.joined = nil
	}
	return fd
}

// pipeAt is the end of a pipe that a descriptor refers to, or nil.
func (k *Kernel) pipeAt(fd int) *pipeEnd {
	e, _ := k.deviceAt(fd).(*pipeEnd)
	return e
}

// has reports whether an end is open for a mode.
func (p *pipe) has(m Mode) bool {
	return slices.ContainsFunc(p.ends, func(e *pipeEnd) bool { return e.open[m] })
}

func (p *pipe) buffered() int { return len(p.data) - p.head }
func (p *pipe) room() int     { return p.size - p.buffered() }

// wake lets those look again who wait for a mode.
func (p *pipe) wake(m Mode, now instant) {
	for _, e := range p.ends {
		if e.open[m] {
			e.s.wake(m, now)
		}
	}
}

func (e *pipeEnd) read(b []byte) (int, error) {
	now := e.s.k.net.now()
	switch {
	case !e.open[Read]:
		return 0, syscall.EBADF
	case e.buffered() == 0 && len(b) > 0 && e.has(Write):
		return 0, syscall.EAGAIN
	}
	n := copy(b, e.data[e.head:])
	e.head += n
	if e.room() >= pipeAtomic {
		e.wake(Write, now)
	}
	return n, nil
}

func (e *pipeEnd) write(b []byte) (int, error) {
	now := e.s.k.net.now()
	switch {
	case !e.open[Write]:
		return 0, syscall.EBADF
	case len(b) == 0:
		return 0, nil
	case !e.has(Read):
		return 0, syscall.EPIPE
	case e.room() < min(len(b), pipeAtomic):
		return 0, syscall.EAGAIN
	}
	n := min(len(b), e.room())
	if e.head >= e.buffered() { // moving costs no more than what was read
		e.data, e.head = e.data[:copy(e.data, e.data[e.head:])], 0
	}
	e.data = append(e.data, b[:n]...)
	e.wake(Read, now)
	return n, nil
}

func (e *pipeEnd) ready(m Mode, _ instant) (bool, instant) {
	if m == Read {
		return !e.open[Read] || e.buffered() > 0 || !e.has(Write), 0
	}
	return !e.open[Write] || e.room() >= pipeAtomic || !e.has(Read), 0
}

func (e *pipeEnd) events(instant) (bits int16) {
	if e.open[Read] && e.buffered() > 0 {
		bits |= pollIn
	}
	if e.open[Read] && !e.has(Write) && e.opened[Write] > 0 {
		bits |= pollHup
	}
	if e.open[Write] && e.room() >= pipeAtomic {
		bits |= pollOut
	}
	if e.open[Write] && !e.has(Read) {
		bits |= pollErr
	}
	return bits
}

func (e *pipeEnd) close(now instant) {
	p := e.pipe
	if p.ends = without(p.ends, e); len(p.ends) == 0 {
		p.data, p.head, p.size, p.opened = nil, 0, pipeSize, [2]int{}
	}
	p.wake(Read, now)
	p.wake(Write, now)
}

func (e *pipeEnd) fcntl(cmd, arg int) (int, error) {
	switch {
	case cmd == syscall.F_GETPIPE_SZ:
		return e.size, nil
	case cmd == syscall.F_SETPIPE_SZ:
		return e.resize(arg, e.s.k.net.now())
	case cmd != syscall.F_GETFL:
		return 0, syscall.EINVAL
	case !e.open[Write]:
		return syscall.O_RDONLY, nil
	case !e.open[Read]:
		return syscall.O_WRONLY, nil
	}
	return syscall.O_RDWR, nil
}

// resize is F_SETPIPE_SZ.
func (p *pipe) resize(size int, now instant) (int, error) {
	if size < 0 || size > maxPipeSize {
		return 0, syscall.EPERM
	}
	rounded := pipeAtomic
	for rounded < size {
		rounded *= 2
	}
	if rounded < p.buffered() {
		return 0, syscall.EBUSY
	}
	p.size = rounded
	p.wake(Write, now)
	return rounded, nil
}

// await waits until e is ready for a mode, if it may wait. The network is locked, except meanwhile.
func (e *pipeEnd) await(m Mode, wait bool) error {
	for {
		if ready, _ := e.ready(m, 0); ready {
			return nil
		}
		if !wait || e.s.nonblock {
			return syscall.EAGAIN
		}
		e.s.queues[m].sleep(e.s.k.net, 0, 0)
	}
}

// peek returns a copy of up to size unread bytes, and none at the end.
func (e *pipeEnd) peek(size int, wait bool) ([]byte, error) {
	e.s.k.net.mu.Lock()
	defer e.s.k.net.mu.Unlock()
	if err := e.await(Read, wait); err != nil {
		return nil, err
	}
	return slices.Clone(e.data[e.head:][:min(size, e.buffered())]), nil
}

// awaitRoom returns how many of size bytes can be written at once.
func (e *pipeEnd) awaitRoom(size int, wait bool) (int, error) {
	e.s.k.net.mu.Lock()
	defer e.s.k.net.mu.Unlock()
	if err := e.await(Write, wait); err != nil {
		return 0, err
	}
	if !e.has(Read) {
		return 0, syscall.EPIPE
	}
	return min(size, e.room()), nil
}

// openFIFO opens a named pipe. The real one only has the name and the permissions.
func (f *files) openFIFO(at place, flags uintptr) (int, error) {
	k, access := f.kernel, flags&syscall.O_ACCMODE
	if access == syscall.O_ACCMODE {
		return 0, syscall.EINVAL
	}
	may := [...]uintptr{syscall.O_RDONLY: mayRead, syscall.O_WRONLY: mayWrite, syscall.O_RDWR: mayRead | mayWrite}[access]
	if _, err := at.call(syscall.SYS_FACCESSAT, may, 0, 0); err != nil {
		return 0, err
	}
	i := f.inodeAt(at)
	if i == nil {
		return 0, syscall.ENOENT
	}
	if i.fifo == nil {
		i.fifo = newPipe()
	}
	f.disguise(&f.stat, at)
	p, other, status, hasChild := i.fifo, Write, f.stat, slices.ContainsFunc(k.family.all(), func(c *child) bool { return !c.exited })
	if access == syscall.O_WRONLY {
		other = Read
	}
	f.Unlock()
	defer f.Lock()
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	if flags&syscall.O_NONBLOCK != 0 && other == Read && !p.has(Read) {
		return 0, syscall.ENXIO
	}
	p.status = status
	fd := k.addEnd(p, flags)
	// Without O_NONBLOCK it waits for the other side, which may be gone again by then.
	for before := p.opened[other]; flags&syscall.O_NONBLOCK == 0 && !p.has(other) && p.opened[other] == before; {
		if hasChild {
			k.net.refuse("FIFO that is shared with a child process, if that is what " + at.name + " waits for")
		}
		if p.joined == nil {
			p.joined = make(chan struct{})
		}
		joined := p.joined
		k.net.mu.Unlock()
		<-joined
		k.net.mu.Lock()
	}
	return fd, nil
}
