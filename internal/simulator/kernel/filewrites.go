//go:build linux

package kernel

import (
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Calls that change what is in a file.

// callWriteFile writes to a real descriptor. What was inherited may be the program's output.
func (k *Kernel) callWriteFile(a Args) (int, error) {
	if a.A <= 2 && k.files.open[int(a.A)] == nil {
		return k.callWrite(a)
	}
	return k.callChange(a)
}

// callChange is for all calls that write to a file.
func (k *Kernel) callChange(a Args) (n int, err error) {
	f, fd := k.files, int(int32(a.A))
	if f.isOutput(fd) {
		return k.printCall(a)
	}
	o := f.open[fd]
	if o == nil {
		return 0, errPass
	}
	now := clock()
	switch {
	case o.writable() && o.blockingTerminal() && a.Trap == syscall.SYS_WRITE:
		return k.writeTerminal(a)
	case !o.writable() || !o.is(syscall.S_IFREG):
		return 0, errPass
	case f.onDisk(o):
		n, err = f.disk.write(o, a)
	default:
		n, err = raw(a)
	}
	if n == 0 {
		return 0, err
	}
	o.inode.touch(now)
	f.notifyOpen(fd, syscall.IN_MODIFY)
	if f.onDisk(o) && o.flags&syscall.O_DSYNC != 0 { // O_SYNC has this bit too
		err = f.disk.sync(o)
	}
	return n, err
}

func vectored(trap uintptr) bool {
	return trap == syscall.SYS_WRITEV || trap == syscall.SYS_PWRITEV || trap == syscall.SYS_READV || trap == syscall.SYS_PREADV
}

func positioned(trap uintptr) bool {
	return trap == syscall.SYS_PWRITE64 || trap == syscall.SYS_PWRITEV || trap == syscall.SYS_PREAD64 || trap == syscall.SYS_PREADV
}

func (d *disk) write(o *file, a Args) (int, error) {
	i, fd, at, size := o.inode, int(int32(a.A)), o.position(a, Write), int64(a.C)
	if vectored(a.Trap) {
		size = int64(capacity((*syscall.Iovec)(pointer(a.B)), int(a.C)))
	}
	switch {
	case positioned(a.Trap) && int64(a.D) < 0, at+size < at, d.files.misaligned(o, a, Write):
		return 0, syscall.EINVAL
	case d.suffers(DiskError) != nil:
		return 0, syscall.EIO
	}
	if room := d.writable(i, at, size); size > room {
		if room == 0 || vectored(a.Trap) {
			return 0, syscall.ENOSPC
		}
		size, a.C = room, uintptr(room)
	}
	if size == 0 {
		return 0, errPass
	}
	switch {
	case !i.mapped:
		d.before(i, fd, at, size, max(i.length, at+size))
	case at+size > i.length: // the image says what was there
		d.before(i, fd, i.length, 0, at+size)
	default:
		d.next()
		d.did(Operation{Call: "write", Name: o.name, At: at, Size: size}, false)
	}
	n, err := raw(a)
	if err != nil || int64(n) < size {
		i.length = length(fd)
	}
	i.allocate(blocks(at, int64(n)))
	d.journalWrite(o, a, at, n)
	return n, err
}

// position is where a call reads or writes.
func (o *file) position(a Args, m Mode) int64 {
	switch {
	case m == Write && o.flags&syscall.O_APPEND != 0:
		return o.inode.length
	case positioned(a.Trap):
		return int64(a.D)
	}
	at, _ := seek(int(int32(a.A)), 0, seekCurrent)
	return at
}

// sectorSize is the unit in which a disk writes.
const sectorSize = 512

// misaligned reports whether a call breaks the rule of O_DIRECT: offset, memory and
// size are multiples of a sector.
func (f *files) misaligned(o *file, a Args, m Mode) bool {
	if o.flags&syscall.O_DIRECT == 0 || !f.onDisk(o) || a.C == 0 {
		return false
	}
	at := o.position(a, m)
	if m == Read && at >= o.inode.length {
		return false // there is nothing to read
	}
	bits := uintptr(at)
	if !vectored(a.Trap) {
		return (bits|Locate(a.B)|a.C)%sectorSize != 0
	}
	for n := range int(a.C) {
		if b := buffer((*syscall.Iovec)(pointer(a.B)), n); len(b) > 0 {
			bits |= uintptr(unsafe.Pointer(&b[0])) | uintptr(len(b))
		}
	}
	return bits%sectorSize != 0
}

// withFlags is the handler of preadv2 or pwritev2, given the calls without an offset and with one.
func withFlags(current, at uintptr) handler {
	return unlocked(func(k *Kernel, a Args) (int, error) {
		if uint32(a.F) != 0 {
			return 0, syscall.EOPNOTSUPP
		}
		if a.Trap = at; int64(a.D) == -1 {
			a.Trap = current
		}
		return k.perform(a)
	})
}

func (k *Kernel) callFtruncate(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	o := f.open[fd]
	if o == nil || !o.writable() || !o.is(syscall.S_IFREG) || int64(a.B) < 0 {
		return 0, errPass
	}
	now, err := clock(), error(nil)
	if f.onDisk(o) {
		err = f.disk.truncate(o.inode, fd, int64(a.B))
	} else {
		_, err = raw(a)
	}
	if err == nil {
		o.inode.touch(now)
		f.notifyOpen(fd, syscall.IN_MODIFY)
	}
	return 0, err
}

// truncate gives a file another length. Fd is any descriptor of it.
func (d *disk) truncate(i *inode, fd int, to int64) error {
	if to <= i.length {
		i.deallocate(span{roundUp(to), everything.to})
	}
	if to == i.length {
		return nil
	}
	if to < i.length {
		i.capture(everything, d.count)
		defer i.reimage()
	}
	d.before(i, fd, min(to, i.length), 0, to)
	i.hold(fd)
	err := resize(i.held, to)
	if err != nil {
		i.length = length(fd)
	}
	d.journal(i, &abi.Entry{Kind: abi.EntryTruncate, Offset: i.length})
	return err
}

// callTruncate is for a file that need not be open.
func (k *Kernel) callTruncate(a Args) (int, error) {
	f := k.files
	if int64(a.B) < 0 {
		return 0, syscall.EINVAL
	}
	p, err := f.claimAt(atCWD, a.A, 0)
	if err != nil {
		return 0, err
	}
	if f.disk != nil && p.own && p.is(syscall.S_IFREG) {
		err = f.disk.truncateAt(p, int64(a.B))
	} else {
		_, err = rawName(a.Trap, p.absolute(), a)
	}
	if i := f.inodeAt(p); err == nil && i != nil {
		i.touch(clock())
		i.stampAt(p)
		f.notify(p, syscall.IN_MODIFY)
	}
	return 0, err
}

// What access asks about.
const mayWrite, mayRead = 2, 4

func (d *disk) truncateAt(p place, to int64) error {
	if _, err := p.call(syscall.SYS_FACCESSAT, mayWrite, 0, 0); err != nil {
		return err
	}
	fd, err := open(p.real, pathOnly, 0) // closing any other kind would drop the program's locks
	if err != nil {
		return err
	}
	defer closeRaw(fd)
	i := d.files.inodeAt(p)
	d.files.account(i, &d.files.stat, p.name)
	i.name = p.name
	defer i.release()
	return d.truncate(i, fd, to)
}
