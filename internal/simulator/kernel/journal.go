//go:build linux

package kernel

import (
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// The journal is a log of where bytes go: to other machines, and into files. A run has to be
// the same with and without it, so nothing here allocates, draws or reads the clock.

// journal adds an entry of this machine, if there is a journal.
func (k *Kernel) journal(e *abi.Entry) {
	if k.Journal != nil {
		e.Machine = k.net.Number
		k.Journal(*e)
	}
}

// journalStream notes a read or a write on a stream to another machine, or why a write has failed.
func (s *socket) journalStream(kind string, data []byte, size int, err error) {
	if s.k.Journal == nil || s.other == nil || s.other.far == nil || !s.tcp() {
		return
	}
	if errno, _ := err.(syscall.Errno); size > 0 || errno != 0 && errno != syscall.EAGAIN {
		far := s.other.far
		s.k.journal(&abi.Entry{Kind: kind, Peer: far.number, ID: far.stream, Size: int64(size), Data: data, Errno: int(errno)})
	}
}

// journalArrival notes that bytes of the far end o will be here at an instant.
func (o *socket) journalArrival(size int, at instant) {
	if k := o.other.k; k.Journal != nil {
		k.journal(&abi.Entry{Kind: abi.EntryArrive, At: int64(at), Peer: o.far.number, ID: o.far.stream, Size: int64(size)})
	}
}

// journalDatagram notes one that is for the machine r, or from it. That may be nil.
func (r *remote) journalDatagram(kind string, data []byte) {
	if r == nil {
		return
	}
	if k := r.k.net.machines[0]; k.Journal != nil {
		k.journal(&abi.Entry{Kind: kind, Peer: r.number, Size: int64(len(data)), Data: data})
	}
}

// journals reports whether the disk, which may be nil, has a journal.
func (d *disk) journals() bool { return d != nil && d.files.kernel.Journal != nil }

// journal adds an entry of a file, as part of the latest operation.
func (d *disk) journal(i *inode, e *abi.Entry) {
	if !d.journals() {
		return
	}
	if e.ID = i.id.ino; e.Name == "" {
		e.Name = i.name
	}
	if e.Number == 0 {
		e.Number = d.count
	}
	d.files.kernel.journal(e)
}

// journalWrite notes that a call has written so many bytes at an offset.
func (d *disk) journalWrite(o *file, a Args, at int64, n int) {
	for v := 0; d.journals() && n > 0; v++ {
		var data []byte
		if vectored(a.Trap) {
			data = buffer((*syscall.Iovec)(pointer(a.B)), v)
		} else {
			data = memory(a.B, a.C)
		}
		data = data[:min(n, len(data))]
		d.journal(o.inode, &abi.Entry{Kind: abi.EntryWrite, Name: o.name, Offset: at, Size: int64(len(data)), Data: data})
		at, n = at+int64(len(data)), n-len(data)
	}
}

// journalRead notes what a call is about to read.
func (d *disk) journalRead(o *file, a Args) {
	if !d.journals() || !d.files.onDisk(o) || o.flags&syscall.O_ACCMODE == syscall.O_WRONLY {
		return
	}
	at, size := o.position(a, Read), int64(a.C)
	if vectored(a.Trap) {
		size = int64(capacity((*syscall.Iovec)(pointer(a.B)), int(a.C)))
	}
	if size = min(size, o.inode.length-at); at >= 0 && size > 0 {
		d.journal(o.inode, &abi.Entry{Kind: abi.EntryRead, Name: o.name, Offset: at, Size: size})
	}
}

// journalStores notes the blocks in which a part of a mapped file differs from what it was.
func (d *disk) journalStores(i *inode, now extent, old []byte, number int) {
	for from := 0; d.journals() && from < len(old); from += blockSize {
		to := min(from+blockSize, len(old))
		if data := now.data[from:to]; string(data) != string(old[from:to]) {
			d.journal(i, &abi.Entry{Kind: abi.EntryStore, Number: number, Offset: now.at + int64(from), Size: int64(len(data)), Data: data})
		}
	}
}

// journalSync notes that the operations up to a number are durable, or why they are not. The
// file is nil if it is for all.
func (d *disk) journalSync(i *inode, part span, upto int, errno syscall.Errno) {
	if !d.journals() {
		return
	}
	e := abi.Entry{Kind: abi.EntrySync, Number: upto, Offset: part.from, Size: part.to - part.from, Errno: int(errno)}
	if d.idle && errno == 0 {
		e.Kind = abi.EntryIdleSync
	}
	if i == nil {
		d.files.kernel.journal(&e)
	} else {
		d.journalUnwritten(i)
		d.journal(i, &e)
	}
}

// journalUnwritten notes the parts of a file that the next entry of a sync does not cover.
func (d *disk) journalUnwritten(i *inode) {
	for n := 0; d.journals() && n < len(i.unwritten); n++ {
		e := i.unwritten[n]
		d.journal(i, &abi.Entry{Kind: abi.EntryUnwritten, Offset: e.at, Size: int64(len(e.data))})
	}
}

// changeEntries are the kinds of entry for each changeKind.
var changeEntries = [...]string{created: abi.EntryCreate, unlinked: abi.EntryUnlink, renamed: abi.EntryRename, exchanged: abi.EntryExchange}

// journalChange notes a change of names, or that a power cut has undone it.
func (d *disk) journalChange(c *change, undone bool) {
	if !d.journals() {
		return
	}
	e := abi.Entry{Kind: changeEntries[c.kind], Name: c.to}
	if c.from != "" {
		e.Name, e.To = c.from, c.to
	}
	if undone {
		e.Kind, e.Note = abi.EntryUndo, e.Kind
	}
	d.files.kernel.journal(&e)
}

// journalBuffer is the memory of journalContents. No other goroutine runs while that does.
var journalBuffer struct {
	stat syscall.Stat_t
	data [64 << 10]byte
}

// journalContents notes what is left in a file that has lost writes, by a power cut or else by
// the error of a sync.
func (d *disk) journalContents(i *inode, errno syscall.Errno) {
	if !d.journals() || i.held == 0 {
		return
	}
	// A file of the process before has no identity yet.
	orPanic(raw(Args{Trap: syscall.SYS_FSTAT, A: uintptr(i.held), B: uintptr(unsafe.Pointer(&journalBuffer.stat))}))
	k, id := d.files.kernel, journalBuffer.stat.Ino
	for at, err := seek(i.held, 0, seekData); err == nil; at, err = seek(i.held, at, seekData) {
		data := journalBuffer.data[:readAt(i.held, journalBuffer.data[:], at)]
		if len(data) == 0 {
			break
		}
		k.journal(&abi.Entry{Kind: abi.EntryContents, ID: id, Name: i.name, Offset: at, Size: int64(len(data)), Data: data})
		at += int64(len(data))
	}
	k.journal(&abi.Entry{Kind: abi.EntryRevert, ID: id, Name: i.name, Offset: journalBuffer.stat.Size, Errno: int(errno)})
}
