//go:build linux

package kernel

import (
	"runtime"
	"syscall"
)

// Calls that move data between two descriptors. They read and write like a program, so
// the disk, watches and faults treat them like any other write. The files are not locked.

// An endpoint is a descriptor, and the address of an offset that is used instead of its own, or 0.
type endpoint struct{ fd, offset uintptr }

// transferChunk is the most that is moved at a time.
const transferChunk = 256 << 10

// position is where e reads or writes next.
func (e endpoint) position(k *Kernel) (int64, error) {
	if e.offset != 0 {
		if at := *(*int64)(pointer(e.offset)); at >= 0 {
			return at, nil
		}
		return 0, syscall.EINVAL
	}
	at, err := k.perform(Args{Trap: syscall.SYS_LSEEK, A: e.fd, C: seekCurrent})
	return int64(at), err
}

// transfer reads or writes b, which is not empty, by a call that uses the descriptor's
// offset or by one that uses e's.
func (e endpoint) transfer(k *Kernel, plain, positioned uintptr, b []byte) (int, error) {
	defer runtime.KeepAlive(b)
	a := Args{Trap: plain, A: e.fd, B: address(&b[0]), C: uintptr(len(b))}
	if e.offset == 0 {
		return k.perform(a)
	}
	a.Trap, a.D = positioned, uintptr(*(*int64)(pointer(e.offset)))
	n, err := k.perform(a)
	if err == nil {
		*(*int64)(pointer(e.offset)) += int64(n)
	}
	return n, err
}

func (e endpoint) read(k *Kernel, b []byte) (int, error) {
	return e.transfer(k, syscall.SYS_READ, syscall.SYS_PREAD64, b)
}

func (e endpoint) write(k *Kernel, b []byte) (int, error) {
	return e.transfer(k, syscall.SYS_WRITE, syscall.SYS_PWRITE64, b)
}

// unread puts back the last n bytes that were read from a file.
func (e endpoint) unread(k *Kernel, n int) {
	if e.offset != 0 {
		*(*int64)(pointer(e.offset)) -= int64(n)
	} else {
		k.perform(Args{Trap: syscall.SYS_LSEEK, A: e.fd, B: uintptr(-n), C: seekCurrent})
	}
}

// describe returns the status and the flags of e. If that is not open for a mode, the
// error is EBADF, and they are valid unless the status is nil.
func (e endpoint) describe(k *Kernel, m Mode) (st *syscall.Stat_t, flags int, err error) {
	if flags, err = k.perform(Args{Trap: syscall.SYS_FCNTL, A: e.fd, B: syscall.F_GETFL}); err != nil || flags&pathOnly != 0 {
		return nil, 0, syscall.EBADF
	}
	st = new(syscall.Stat_t)
	_, err = k.perform(Args{Trap: syscall.SYS_FSTAT, A: e.fd, B: heapAddress(st)})
	if access := flags & syscall.O_ACCMODE; m == Read && access == syscall.O_WRONLY || m == Write && access == syscall.O_RDONLY {
		err = syscall.EBADF
	}
	return st, flags, err
}

func kindOf(st *syscall.Stat_t) uint32 { return st.Mode & syscall.S_IFMT }

// copyFrom moves up to size bytes from a file, which has about length bytes.
func (k *Kernel) copyFrom(from, to endpoint, size int, length int64) (done int, err error) {
	b := make([]byte, min(int64(size), max(length, blockSize), transferChunk))
	for done < size {
		var got, put int
		if got, err = from.read(k, b[:min(len(b), size-done)]); err != nil || got == 0 {
			break
		}
		if put, err = to.write(k, b[:got]); err != nil {
			put = 0
		}
		if done += put; put < got {
			from.unread(k, got-put)
			break
		}
	}
	if done > 0 {
		err = nil
	}
	return done, err
}

func (k *Kernel) callSendfile(a Args) (int, error) {
	from, to := endpoint{a.B, a.C}, endpoint{fd: a.A}
	in, _, err := from.describe(k, Read)
	if err != nil {
		return 0, err
	}
	out, flags, err := to.describe(k, Write)
	if err != nil {
		return 0, err
	}
	at, err := from.position(k)
	size := int(a.D)
	if err != nil || size < 0 || flags&syscall.O_APPEND != 0 || kindOf(in) == syscall.S_IFDIR {
		return 0, syscall.EINVAL
	}
	if p := k.pipeAt(k.Resolve(int(to.fd))); p != nil && size > 0 {
		if size, err = p.awaitRoom(size, true); err != nil {
			return 0, err
		}
	}
	if kindOf(in) == syscall.S_IFREG && identify(in) == identify(out) { // or it would chase its own end
		size = int(min(int64(size), max(0, in.Size-at)))
	}
	return k.copyFrom(from, to, size, in.Size)
}

func (k *Kernel) callCopyFileRange(a Args) (int, error) {
	from, to := endpoint{a.A, a.B}, endpoint{a.C, a.D}
	in, _, inErr := from.describe(k, Read)
	out, flags, outErr := to.describe(k, Write)
	switch {
	case in == nil || out == nil:
		return 0, syscall.EBADF
	case kindOf(in) == syscall.S_IFDIR || kindOf(out) == syscall.S_IFDIR:
		return 0, syscall.EISDIR
	case uint32(a.F) != 0 || kindOf(in) != syscall.S_IFREG || kindOf(out) != syscall.S_IFREG:
		return 0, syscall.EINVAL // package os then copies by itself
	case inErr != nil || outErr != nil || flags&syscall.O_APPEND != 0:
		return 0, syscall.EBADF
	}
	source, err := from.position(k)
	if err != nil {
		return 0, err
	}
	target, err := to.position(k)
	if err != nil {
		return 0, err
	}
	size := int64(min(a.E, uintptr(max(0, in.Size-source))))
	if identify(in) == identify(out) && source < target+size && target < source+size {
		return 0, syscall.EINVAL
	}
	return k.copyFrom(from, to, int(size), size)
}

// callSplice moves data into a pipe or out of one.
func (k *Kernel) callSplice(a Args) (int, error) {
	const spliceNonblock = 2
	from, to := endpoint{uintptr(k.Resolve(int(a.A))), a.B}, endpoint{uintptr(k.Resolve(int(a.C))), a.D}
	// Package net keeps its pipes for splice in a global pool, which machines in one
	// process would share. After EINVAL from a socket it copies by itself.
	if k.net.Wire != nil && Simulated(int(from.fd)) && k.pipeAt(int(from.fd)) == nil {
		return 0, syscall.EINVAL
	}
	if a.E == 0 {
		return 0, nil
	}
	in, out := k.pipeAt(int(from.fd)), k.pipeAt(int(to.fd))
	if in != nil && a.B != 0 || out != nil && a.D != 0 {
		return 0, syscall.ESPIPE
	}
	if _, _, err := from.describe(k, Read); err != nil {
		return 0, err
	}
	_, flags, err := to.describe(k, Write)
	if err != nil {
		return 0, err
	}
	size, wait := int(min(a.E, transferChunk)), a.F&spliceNonblock == 0
	switch {
	case in == nil && out == nil, in != nil && out != nil && in.pipe == out.pipe, out == nil && flags&syscall.O_APPEND != 0:
		return 0, syscall.EINVAL
	case in == nil:
		return k.spliceInto(from, to, out, size, wait)
	}
	b, err := in.peek(size, wait)
	if err == nil && out != nil {
		size, err = out.awaitRoom(len(b), wait)
		b = b[:size]
	}
	if err != nil || len(b) == 0 {
		return 0, err
	}
	if size, err = to.write(k, b); err != nil {
		return 0, err
	}
	return k.Read(int(from.fd), b[:size])
}

// spliceInto reads no more than the pipe can take, as it could not be put back.
func (k *Kernel) spliceInto(from, to endpoint, out *pipeEnd, size int, wait bool) (int, error) {
	size, err := out.awaitRoom(size, wait)
	if err != nil {
		return 0, err
	}
	b := make([]byte, size)
	if size, err = from.read(k, b); err != nil || size == 0 {
		return 0, err
	}
	return to.write(k, b[:size])
}
