//go:build linux

package kernel

import (
	"slices"
	"syscall"
)

// A mapping is memory of the program that is a file. Nobody sees what is written
// there, so the disk keeps an image of the file as it was when it was synced last.
type mapping struct {
	from, to uintptr
	inode    *inode
}

// An extent is a part of a file that has data. The rest of a long file is empty.
type extent struct {
	at   int64
	data []byte
}

func (k *Kernel) callMmap(a Args) (int, error) {
	a.D &^= syscall.MAP_POPULATE // a short run needs few of the pages, and the program cannot tell
	o, d := k.files.open[int(a.E)], k.files.disk
	at, err := raw(a)
	if err != nil || o == nil {
		return at, err
	}
	k.files.mappings = append(k.files.mappings, mapping{uintptr(at), uintptr(at) + a.B, o.inode})
	if d == nil || !o.own || a.C&syscall.PROT_WRITE == 0 || a.D&syscall.MAP_SHARED == 0 {
		return at, nil
	}
	if i := o.inode; !i.mapped {
		// What was written before is as good as synced, which is simple.
		i.last(d.count)
		i.hold(int(a.E))
		i.mapped, i.image = true, extents(i.held)
		d.note(i)
	}
	return at, nil
}

func (k *Kernel) callMunmap(a Args) (int, error) {
	k.files.mappings = slices.DeleteFunc(k.files.mappings, func(m mapping) bool { return m.from == a.A })
	return 0, errPass
}

// callMremap gives a mapping another place, or another size.
func (k *Kernel) callMremap(a Args) (int, error) {
	at, err := raw(a)
	for i := range k.files.mappings {
		if m := &k.files.mappings[i]; err == nil && m.from == a.A {
			m.from, m.to = uintptr(at), uintptr(at)+a.C
		}
	}
	return at, err
}

// callMsync is a sync of the file that is mapped there.
func (k *Kernel) callMsync(a Args) (int, error) {
	d := k.files.disk
	if d == nil || a.C&syscall.MS_SYNC == 0 {
		return 0, errPass
	}
	for _, m := range k.files.mappings {
		if m.inode.mapped && m.from <= a.A && a.A < m.to {
			return 0, d.sync(&file{inode: m.inode})
		}
	}
	return 0, errPass
}

// extents reads the parts of a file that have data.
func extents(fd int) (all []extent) {
	const data, hole = 3, 4 // SEEK_DATA, SEEK_HOLE
	for end := 0; ; {
		at, err := raw(Args{Trap: syscall.SYS_LSEEK, A: uintptr(fd), B: uintptr(end), C: data})
		if err != nil { // there is no more
			return all
		}
		end = sure(raw(Args{Trap: syscall.SYS_LSEEK, A: uintptr(fd), B: uintptr(at), C: hole}))
		e := extent{int64(at), make([]byte, end-at)}
		readAt(fd, e.data, e.at)
		all = append(all, e)
	}
}

// differences are the writes that make the file out of its image.
func (i *inode) differences() (all []write) {
	size := length(i.held)
	for _, e := range extents(i.held) {
		old := make([]byte, len(e.data))
		for _, was := range i.image {
			if skip := was.at - e.at; skip >= 0 && skip < int64(len(old)) {
				copy(old[skip:], was.data)
			} else if skip < 0 && -skip < int64(len(was.data)) {
				copy(old, was.data[-skip:])
			}
		}
		all = append(all, write{at: e.at, size: int64(len(old)), old: old, from: size, to: size})
	}
	return all
}
