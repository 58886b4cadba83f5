//go:build linux

package kernel

import (
	"slices"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A mapping is memory of the program that is a file. Nobody sees what is written there,
// so the disk keeps an image of the file, and compares the two when it has to know.
type mapping struct {
	from, to uintptr
	offset   int64 // in the file
	inode    *inode
	file     *file // by which it was mapped
	shared   bool  // writes to it would reach a file on the disk
}

// An extent is a part of a file that has data. The rest of a long file is empty.
type extent struct {
	at   int64
	data []byte
}

func (e extent) end() int64 { return e.at + int64(len(e.data)) }

// part is what e has of a span, which may be nothing.
func (e extent) part(s span) extent {
	from, to := max(e.at, s.from), min(e.end(), s.to)
	if from >= to {
		return extent{}
	}
	return extent{from, e.data[from-e.at : to-e.at]}
}

// pages rounds a size up to whole pages.
func pages(size uintptr) uintptr {
	page := uintptr(syscall.Getpagesize())
	return (size + page - 1) &^ (page - 1)
}

func (k *Kernel) callMmap(a Args) (int, error) {
	f, fd := k.files, k.files.aliases.resolve(int(int32(a.E)))
	a.E = uintptr(fd)
	a.D &^= syscall.MAP_POPULATE // a short run needs few of the pages, and the program cannot tell
	at, err := raw(a)
	if err != nil {
		return 0, err
	}
	m := mapping{from: uintptr(at), to: uintptr(at) + pages(a.B), offset: int64(a.F)}
	f.unmap(m.from, m.to) // with MAP_FIXED
	o := f.open[fd]
	if o == nil || a.D&syscall.MAP_ANON != 0 {
		return at, nil
	}
	m.inode, m.file, m.shared = o.inode, o, f.onDisk(o) && o.writable() && a.D&syscall.MAP_SHARED != 0
	f.addMapping(m)
	if f.onDisk(o) {
		f.disk.journal(m.inode, &abi.Entry{Kind: abi.EntryMap, Name: o.name, Offset: m.offset, Size: int64(a.B)})
	}
	if m.shared {
		m.inode.hold(fd)
		if a.C&syscall.PROT_WRITE != 0 {
			f.disk.observe(m.inode)
		}
	}
	return at, nil
}

func (f *files) addMapping(m mapping) {
	if m.from >= m.to {
		return
	}
	f.mappings = append(f.mappings, m)
	if m.shared {
		m.inode.mappings++
	}
}

// observe is called before the program can write to a file through memory.
func (d *disk) observe(i *inode) {
	if !i.mapped {
		i.mapped, i.observer = true, d
		i.reimage()
		d.note(i)
	}
}

func (k *Kernel) callMprotect(a Args) (int, error) {
	for _, m := range k.files.mappings {
		if m.shared && a.C&syscall.PROT_WRITE != 0 && m.from < a.A+a.B && a.A < m.to {
			k.files.disk.observe(m.inode)
		}
	}
	return 0, errPass
}

func (k *Kernel) callMunmap(a Args) (int, error) {
	_, err := raw(a)
	if err == nil {
		k.files.unmap(a.A, a.A+pages(a.B))
	}
	return 0, err
}

// unmap forgets what was mapped between two addresses.
func (f *files) unmap(from, to uintptr) {
	for n := len(f.mappings) - 1; n >= 0; n-- {
		m := f.mappings[n]
		if m.to <= from || to <= m.from {
			continue
		}
		f.mappings = slices.Delete(f.mappings, n, n+1)
		f.addMapping(mapping{m.from, from, m.offset, m.inode, m.file, m.shared})
		f.addMapping(mapping{to, m.to, m.offset + int64(to-m.from), m.inode, m.file, m.shared})
		if i := m.inode; m.shared {
			if i.mappings--; i.mappings == 0 {
				i.capture(everything, f.disk.count)
				i.mapped, i.image = false, nil
				i.release()
			}
		}
	}
}

// callMremap gives a mapping another place, or another size.
func (k *Kernel) callMremap(a Args) (int, error) {
	f := k.files
	at, err := raw(a)
	n := slices.IndexFunc(f.mappings, func(m mapping) bool { return m.from <= a.A && a.A < m.to })
	if err != nil || n < 0 {
		return at, err
	}
	m := f.mappings[n]
	m.from, m.to, m.offset = uintptr(at), uintptr(at)+pages(a.C), m.offset+int64(a.A-m.from)
	m.inode.mappings++ // it stays mapped meanwhile
	f.unmap(a.A, a.A+pages(a.B))
	f.unmap(m.from, m.to)
	f.addMapping(m)
	m.inode.mappings--
	return at, nil
}

// callMsync makes durable the parts of files that are mapped in a range, and no others.
func (k *Kernel) callMsync(a Args) (int, error) {
	f := k.files
	if f.disk == nil || a.C&syscall.MS_SYNC == 0 || a.C&syscall.MS_ASYNC != 0 {
		return 0, errPass
	}
	a.C = syscall.MS_ASYNC // only checks the range
	if _, err := raw(a); err != nil {
		return 0, err
	}
	from, to := a.A, a.A+pages(a.B)
	for _, m := range slices.Clone(f.mappings) { // others run during a sync
		if !m.shared || m.to <= from || to <= m.from || m.inode.mappings == 0 {
			continue
		}
		part := span{m.offset + int64(max(from, m.from)-m.from), m.offset + int64(min(to, m.to)-m.from)}
		if part.from == 0 && part.to >= m.inode.length {
			part = everything
		} else {
			f.disk.observe(m.inode)
		}
		if err := f.disk.syncPart(m.file, part); err != nil {
			return 0, err
		}
	}
	return 0, nil
}

// extents reads the parts of a span of a file that have data.
func extents(fd int, s span) (all []extent) {
	for end := s.from; end < s.to; {
		at, err := seek(fd, end, seekData)
		if err != nil || at >= s.to { // there is no more
			break
		}
		if end, err = seek(fd, at, seekHole); err != nil {
			break
		}
		e := extent{at, make([]byte, min(end, s.to)-at)}
		readAt(fd, e.data, e.at)
		all = append(all, e)
	}
	return all
}

// reimage takes a new image of a mapped file, after a change that is among its writes.
func (i *inode) reimage() {
	if i.mapped {
		i.image = extents(i.held, everything)
	}
}

// capture adds to the writes of a mapped file what a span of it has now, under the
// number of an operation, and brings the image up to date.
func (i *inode) capture(s span, number int) {
	if !i.mapped {
		return
	}
	now, size := extents(i.held, s), length(i.held)
	for _, e := range now {
		old := i.imageOf(e)
		i.writes = append(i.writes, write{number: number, at: e.at, size: int64(len(e.data)), old: old, from: size, to: size})
		i.observer.journalStores(i, e, old, number)
		i.allocated.add(blocks(e.at, int64(len(e.data))))
	}
	i.image = appendOutside(now, i.image, s)
}

// appendOutside appends to list the parts of some extents that lie outside a span.
func appendOutside(list, some []extent, s span) []extent {
	for _, e := range some {
		for _, rest := range [...]extent{e.part(span{0, s.from}), e.part(span{s.to, everything.to})} {
			if rest.data != nil {
				list = append(list, rest)
			}
		}
	}
	return list
}

// imageOf is what the image has where an extent is.
func (i *inode) imageOf(e extent) []byte {
	old := make([]byte, len(e.data))
	for _, was := range i.image {
		if was = was.part(span{e.at, e.end()}); was.data != nil {
			copy(old[was.at-e.at:], was.data)
		}
	}
	return old
}
