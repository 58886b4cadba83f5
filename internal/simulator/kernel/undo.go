//go:build linux

package kernel

import (
	"slices"
	"sort"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A write is a change of a file that is not on the disk yet.
type write struct {
	number   int
	at, size int64   // size is 0 if the length of the file was changed
	old      []byte  // what lay there
	from, to int64   // length of the file
	due      instant // when Linux has written it back, if it is of an earlier process
	pinned   bool    // msync has made it durable, but not those before it
	spared   bool    // an experiment lets it survive a power cut

	dropped, redone bool // some of it, by inode.redo
}

// Linux writes by itself what has waited for long or is much.
const (
	mostUnsynced = 16 << 20 // bytes of a file that are kept, to take writes back
	mostDirty    = 200      // files that have such
)

// mostUnwritten is how many of the oldest dirty files keep their unwritten data. Each takes a descriptor.
const mostUnwritten = mostDirty / 4

// before is called before a change of a file: a write of size bytes, or another length,
// if that is 0. Fd is a descriptor of the file.
func (d *disk) before(i *inode, fd int, at, size, to int64) {
	w := write{number: d.next(), at: at, size: size, from: i.length, to: to, spared: d.spares(abi.SpareLoss)}
	if o := d.files.open[fd]; o != nil {
		i.name = o.name // a directory may have been renamed
	}
	d.did(w.operation(i), to < i.length)
	end := i.length
	if size > 0 {
		end = min(end, at+size)
	}
	if i.unsynced += max(0, end-at) + 100; i.unsynced > mostUnsynced {
		i.capture(everything, w.number)
		i.last(w.number)
		i.wrote(&w)
		i.length = to
		return
	}
	i.hold(fd)
	if at < end {
		if n := len(i.writes); n < cap(i.writes) {
			w.old = i.writes[:n+1][n].old // the memory of a write that is on the disk
		}
		w.old = slices.Grow(w.old[:0], int(end-at))[:end-at]
		readAt(i.held, w.old, at)
	}
	i.writes, i.length = append(i.writes, w), to
	d.note(i)
}

// note remembers a file with writes that are not on the disk. If there are too many
// such files, the oldest writes last.
func (d *disk) note(i *inode) {
	if !i.dirty {
		i.dirty = true
		d.dirty = append(d.dirty, i)
	}
	if len(d.dirty) <= mostDirty {
		return
	}
	left := d.dirty[:0]
	for n, i := range d.dirty {
		if n < mostDirty/2 {
			i.capture(everything, d.count)
			i.last(d.count)
			if len(left) >= mostUnwritten {
				i.unwritten = nil
				i.release()
			}
		}
		if i.dirty = i.unsure(); i.dirty {
			left = append(left, i)
		}
	}
	d.dirty = left
}

// unsure reports whether a power cut could change the file.
func (i *inode) unsure() bool { return i.pending() || len(i.unwritten) > 0 }

// pending reports whether a sync may have something to write.
func (i *inode) pending() bool { return len(i.writes) > 0 || i.mapped }

// last is called when the writes up to an operation are on the disk.
func (i *inode) last(upto int) {
	n := sort.Search(len(i.writes), func(n int) bool { return i.writes[n].number > upto })
	for k := 0; k < n && len(i.unwritten) > 0; k++ {
		i.wrote(&i.writes[k])
	}
	if n < len(i.writes) {
		i.writes = i.writes[n:]
		return
	}
	i.writes, i.unsynced = i.writes[:0], 0
	i.release()
}

// pin is called when the writes of one operation are durable, and no others.
func (i *inode) pin(number int) {
	for n := range i.writes {
		if w := &i.writes[n]; w.number == number {
			w.pinned = true
			i.wrote(w)
		}
	}
	for len(i.writes) > 0 && i.writes[0].pinned {
		i.writes = i.writes[1:]
	}
	if len(i.writes) == 0 {
		i.unsynced = 0
	}
}

// hold opens the file once more, for reading and writing, as the program may have
// it open for less, or close it before its writes are on the disk.
func (i *inode) hold(fd int) {
	if i.held != 0 {
		return
	}
	name := procFD(fd)
	i.held, _ = open(name, syscall.O_RDWR, 0)
	if i.held == 0 { // a file may forbid that to its owner
		mode := new(syscall.Stat_t)
		orPanic(rawPath(sysFstatat, name, heapAddress(mode), 0, 0))
		orPanic(rawPath(syscall.SYS_FCHMODAT, name, 0o600, 0, 0))
		i.held = orPanic(open(name, syscall.O_RDWR, 0))
		orPanic(rawPath(syscall.SYS_FCHMODAT, name, uintptr(mode.Mode&0o7777), 0, 0))
	}
}

// release closes it when nobody needs it.
func (i *inode) release() {
	if i.held != 0 && i.opened == 0 && i.mappings == 0 && !i.unsure() {
		closeRaw(i.held)
		i.held, i.writes = 0, nil
	}
}
