//go:build linux

package kernel

import (
	"slices"
	"sort"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// The disk keeps count of which blocks of a file are allocated, and gives the real file
// none for fallocate: that may be in memory.

// A span is the bytes of a file from one offset up to another.
type span struct{ from, to int64 }

var everything = span{0, 1<<63 - 1}

// blocks is the span of the blocks that size bytes at an offset touch.
func blocks(at, size int64) span {
	if size == 0 {
		return span{}
	}
	return span{at &^ (blockSize - 1), roundUp(at + size)}
}

// spans are sorted, and no two of them touch.
type spans []span

// around is the range of those that touch s.
func (l spans) around(s span) (first, end int) {
	first = sort.Search(len(l), func(n int) bool { return l[n].to >= s.from })
	end = sort.Search(len(l), func(n int) bool { return l[n].from > s.to })
	return first, end
}

func (l *spans) add(s span) {
	if s.from >= s.to {
		return
	}
	first, end := l.around(s)
	if first < end {
		s = span{min(s.from, (*l)[first].from), max(s.to, (*l)[end-1].to)}
	}
	*l = slices.Replace(*l, first, end, s)
}

func (l *spans) remove(s span) {
	first, end := l.around(s)
	if first >= end || s.from >= s.to {
		return
	}
	before, after := span{(*l)[first].from, s.from}, span{s.to, (*l)[end-1].to}
	*l = slices.Delete(*l, first, end)
	l.add(before)
	l.add(after)
}

// run is how many bytes from an offset on are covered without a gap.
func (l spans) run(at int64) int64 {
	if first, end := l.around(span{at, at}); first < end {
		return l[first].to - at
	}
	return 0
}

// missing is how many bytes of s are not covered.
func (l spans) missing(s span) int64 {
	n := s.to - s.from
	first, end := l.around(s)
	for _, have := range l[first:end] {
		n -= min(have.to, s.to) - max(have.from, s.from)
	}
	return n
}

// overlaps reports whether any byte of s is covered.
func (l spans) overlaps(s span) bool { return l.missing(s) < s.to-s.from }

func (l spans) size() (n int64) {
	for _, s := range l {
		n += s.to - s.from
	}
	return n
}

// measure notes the real length of a file. One that an earlier process has left counts as
// allocated up to there, as its holes may have been reserved.
func (i *inode) measure(size int64) {
	if !i.measured {
		i.measured = true
		i.allocated.add(blocks(0, size))
	}
	i.length = size
}

// room is how many bytes can be written at an offset without a new block.
func (i *inode) room(at int64) int64 {
	if end := roundUp(i.length); i.mapped && at < end { // nobody sees which holes are filled
		return end - at + i.allocated.run(end)
	}
	return i.allocated.run(at)
}

// allocate gives a file the blocks of a span that it lacks.
func (i *inode) allocate(s span) {
	i.charge(i.charged + i.allocated.missing(s))
	i.allocated.add(s)
}

// deallocate takes them away.
func (i *inode) deallocate(s span) {
	i.allocated.remove(s)
	i.charge(min(i.charged, i.allocated.size()))
}

// writable is how many of size bytes can be written at an offset before the disk is full.
func (d *disk) writable(i *inode, at, size int64) int64 {
	room := i.room(at)
	switch {
	case (at+size > i.length || size > room) && d.suffers(DiskFull) != nil:
		return room
	case size <= room || d.files.fits(i.volume, i.allocated.missing(blocks(at, size))):
		return size
	}
	return max(room, (at+room)&^(blockSize-1)+d.files.free(i.volume)-at)
}

// Modes of fallocate.
const (
	keepSize  = 0x01
	punchHole = 0x02
	zeroRange = 0x10
)

func (k *Kernel) callFallocate(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	o, mode, at, size := f.open[fd], uint32(a.B), int64(a.C), int64(a.D)
	if o == nil || !o.writable() || !o.is(syscall.S_IFREG) || at < 0 || size <= 0 || at+size < 0 {
		return 0, errPass
	}
	var err error
	if f.onDisk(o) {
		err = f.disk.allocate(o.inode, fd, mode, at, size)
	} else {
		_, err = raw(a)
	}
	if err == nil {
		o.inode.reserves = o.inode.reserves || mode&punchHole == 0
		o.inode.touch(clock())
		f.notifyOpen(fd, syscall.IN_MODIFY)
	}
	return 0, err
}

func (d *disk) allocate(i *inode, fd int, mode uint32, at, size int64) error {
	punches, end := mode == punchHole|keepSize, at+size
	switch {
	case !punches && mode&^(keepSize|zeroRange) != 0:
		return syscall.EOPNOTSUPP
	case d.suffers(DiskError) != nil:
		return syscall.EIO
	case d.suffers(DiskFull) != nil && !punches && i.room(at) < size,
		!punches && !d.files.fits(i.volume, i.allocated.missing(blocks(at, size))):
		return syscall.ENOSPC
	}
	if mode&(punchHole|zeroRange) != 0 && at < i.length {
		i.capture(everything, d.count)
		d.before(i, fd, at, min(end, i.length)-at, i.length)
		_, err := raw(Args{Trap: syscall.SYS_FALLOCATE, A: uintptr(fd), B: punchHole | keepSize, C: uintptr(at), D: uintptr(size)})
		if i.reimage(); err != nil {
			return err
		}
		d.journal(i, &abi.Entry{Kind: abi.EntryWrite, Offset: at, Size: min(end, i.length) - at})
	}
	if punches {
		i.deallocate(span{roundUp(at), end &^ (blockSize - 1)})
		return nil
	}
	if mode&keepSize == 0 && end > i.length {
		if err := d.truncate(i, fd, end); err != nil {
			return err
		}
	}
	i.allocate(blocks(at, size))
	return nil
}
