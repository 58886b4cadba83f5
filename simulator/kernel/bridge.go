//go:build linux

package kernel

import (
	"encoding/binary"
	"syscall"
)

// A bridge joins a simulated pipe, of which a child has one end, with a real
// file: a pipe for what it reads, and a file in memory for what it writes, which
// is looked at when the child has ended.
//
// While real time passes nothing here allocates, as that decides when the
// collector runs.
type bridge struct {
	fd    int // the simulated end
	real  int // ours of the real file; -1 once closed
	input bool
	data  []byte // input that the child has not taken
	over  bool   // no input follows
	read  int    // how much of the output the program has
}

// newBridge makes one in place of a simulated descriptor. End is the real one for the child.
func (k *Kernel) newBridge(fd int) (b *bridge, end int, err error) {
	d, err := k.get(fd)
	if err == nil && (d.in != nil) == (d.out != nil) {
		err = syscall.EINVAL
	}
	b = &bridge{input: err == nil && d.in != nil}
	k.net.mu.Unlock()
	if err != nil {
		k.net.refuse("child process with a socket")
		return nil, -1, err
	}
	if b.fd, err = k.Dup(fd); err != nil {
		return nil, -1, err
	}
	if b.input {
		b.real, end, err = realPipe()
	} else if b.real, err = memfd(""); err == nil {
		end, err = raw(Args{Trap: syscall.SYS_DUP, A: uintptr(b.real)})
	}
	if err == nil {
		err = k.SetNonblock(b.fd, true)
	}
	return b, end, err
}

// realPipe makes one whose end for writing does not block.
func realPipe() (w, r int, err error) {
	p := make([]byte, 8)
	if _, err := raw(Args{Trap: syscall.SYS_PIPE2, A: address(&p[0]), B: syscall.O_CLOEXEC}); err != nil {
		return 0, 0, err
	}
	r, w = int(binary.LittleEndian.Uint32(p)), int(binary.LittleEndian.Uint32(p[4:]))
	_, err = raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(w), B: syscall.F_SETFL, C: syscall.O_NONBLOCK})
	return w, r, err
}

// take reads what the program has written for the child.
func (b *bridge) take(k *Kernel) {
	p := make([]byte, 32<<10)
	for b.input && !b.over {
		n, err := k.Read(b.fd, p)
		if err == syscall.EAGAIN {
			return
		}
		b.data = append(b.data, p[:n]...)
		b.over = n == 0
	}
}

// push gives the child what it can take of its input.
func (b *bridge) push() {
	for b.real >= 0 && len(b.data) > 0 {
		n, err := raw(Args{Trap: syscall.SYS_WRITE, A: uintptr(b.real), B: address(&b.data[0]), C: uintptr(len(b.data))})
		if err == syscall.EAGAIN {
			return
		}
		if err != nil { // the child does not read any more
			b.data, b.over = nil, true
			break
		}
		b.data = b.data[n:]
	}
	if b.input && b.over && b.real >= 0 {
		closeRaw(b.real)
		b.real = -1
	}
}

// deliver gives the program what the child has written.
func (b *bridge) deliver(k *Kernel) error {
	if b.input {
		return nil
	}
	size, err := raw(Args{Trap: syscall.SYS_LSEEK, A: uintptr(b.real), C: 2})
	if err != nil || size == b.read {
		return err
	}
	p := make([]byte, size-b.read)
	if _, err := raw(Args{Trap: syscall.SYS_PREAD64, A: uintptr(b.real), B: address(&p[0]), C: uintptr(len(p)), D: uintptr(b.read)}); err != nil {
		return err
	}
	for b.read = size; len(p) > 0 && err == nil; {
		var n int
		if n, err = k.Write(b.fd, p); err == syscall.EAGAIN {
			err = k.Wait(b.fd, Write)
		}
		p = p[n:]
	}
	return err
}

func (b *bridge) close(k *Kernel) {
	k.Close(b.fd)
	if b.real >= 0 {
		closeRaw(b.real)
	}
}
