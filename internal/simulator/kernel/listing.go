//go:build linux

package kernel

import (
	"encoding/binary"
	"slices"
	"strings"
	"syscall"
	"unsafe"
)

// A listing has the entries of a directory in the form of getdents64, ordered by
// name: a real one depends on the file system and on what was deleted before.
//
//	number of the inode 8, position 8, length 2, type 1, name, 0
type listing struct {
	entries [][]byte
	next    int
}

// list reads all entries of an open directory, and of the one that is behind it or
// was put in front of it.
func (f *files) list(fd int, p place) (*listing, error) {
	if p.pseudo {
		return f.kernel.listPseudo(p.name), nil
	}
	l, t := &listing{}, f.tree
	if err := l.read(fd); err != nil {
		return nil, err
	}
	if p.name == t.temp && !t.whole() {
		f.kernel.net.leak("lists " + p.name)
	}
	if p.name == t.temp && !t.whole() || t.whole() && !p.outside && !p.alone {
		var err error
		if l.entries, err = t.mix(l.entries, p); err != nil {
			return nil, err
		}
	}
	f.shuffle(l.entries)
	for _, e := range l.entries {
		dev, ino := binary.LittleEndian.Uint64(e[8:]), binary.LittleEndian.Uint64(e)
		binary.LittleEndian.PutUint64(e, f.number(f.inode(&syscall.Stat_t{Dev: dev, Ino: ino})))
	}
	return l, nil
}

// mix adds to the entries of a directory those of the other one with its name: the
// real one, or that of the machine, whose files are in front.
func (t *tree) mix(entries [][]byte, p place) ([][]byte, error) {
	name := t.place(p.name)
	if p.own {
		name = t.host(or(p.name, "/"))
	}
	other := &listing{}
	if fd, err := open(name, syscall.O_DIRECTORY, 0); err == nil {
		err = other.read(fd)
		closeRaw(fd)
		if err != nil {
			return nil, err
		}
	}
	own, real := entries, other.entries
	if !p.own {
		own, real = real, own
	}
	names := map[string]bool{}
	for _, e := range own {
		names[entryName(e)] = true
	}
	for _, e := range real {
		if n := entryName(e); !names[n] && !t.hidden[p.name+"/"+n] && !(p.name == t.temp && (t.whole() || strings.HasPrefix(n, "ijongo-"))) {
			own = append(own, e)
		}
	}
	sortByName(own)
	return own, nil
}

// read reads all entries, and sorts them. Instead of its position each says on which device it is.
// What is allocated must not depend on the real order, which differs in a branch, or on how a
// signal divides the answer.
func (l *listing) read(fd int) error {
	st := new(syscall.Stat_t)
	if _, err := raw(Args{Trap: syscall.SYS_FSTAT, A: uintptr(fd), B: heapAddress(st)}); err != nil {
		return err
	}
	all := make([]byte, 0, 4<<10)
	for n := -1; n != 0; all = all[:len(all)+n] {
		if cap(all)-len(all) < int(unsafe.Sizeof(syscall.Dirent{})) {
			all = append(make([]byte, 0, 2*cap(all)), all...)
		}
		var err error
		free := all[len(all):cap(all)]
		if n, err = raw(Args{Trap: syscall.SYS_GETDENTS64, A: uintptr(fd), B: address(&free[0]), C: uintptr(len(free))}); err != nil {
			return err
		}
	}
	for len(all) > 0 {
		size := binary.LittleEndian.Uint16(all[16:])
		binary.LittleEndian.PutUint64(all[8:], uint64(st.Dev))
		l.entries, all = append(l.entries, all[:size]), all[size:]
	}
	sortByName(l.entries)
	return nil
}

func sortByName(entries [][]byte) {
	slices.SortFunc(entries, func(a, b []byte) int { return strings.Compare(entryName(a), entryName(b)) })
}

// entryName does not allocate: the name of an entry never changes.
func entryName(e []byte) string { return unsafe.String(&e[19], slices.Index(e[19:], 0)) }

// take moves as many entries to p as fit.
func (l *listing) take(p []byte) (int, error) {
	n := 0
	for l.next < len(l.entries) {
		e := l.entries[l.next]
		if n+len(e) > len(p) {
			if n == 0 {
				return 0, syscall.EINVAL
			}
			break
		}
		l.next++
		binary.LittleEndian.PutUint64(e[8:], uint64(l.next))
		n += copy(p[n:], e)
	}
	return n, nil
}

// callGetdents64 reads the entries of a directory.
func (k *Kernel) callGetdents64(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	o := f.open[fd]
	if o == nil || !o.is(syscall.S_IFDIR) || o.flags&pathOnly != 0 {
		return 0, errPass
	}
	if o.inode.unlinked {
		return 0, syscall.ENOENT
	}
	if o.list == nil {
		l, err := f.list(fd, o.place)
		if err != nil {
			return 0, err
		}
		o.list = l
	}
	f.notifyOpen(fd, syscall.IN_ACCESS)
	return o.list.take(memory(a.B, a.C))
}

// callGetdents is the old form, in which the type of an entry is its last byte.
func (k *Kernel) callGetdents(a Args) (int, error) {
	n, err := k.callGetdents64(a)
	if err != nil {
		return 0, err
	}
	for b := memory(a.B, uintptr(n)); len(b) > 0; {
		size, kind := binary.LittleEndian.Uint16(b[16:]), b[18]
		copy(b[18:], b[19:size])
		b[size-1] = kind
		b = b[size:]
	}
	return n, nil
}

// callLseek moves in the listing of a directory. At its start it is read anew.
func (k *Kernel) callLseek(a Args) (int, error) {
	o := k.files.open[int(int32(a.A))]
	if o == nil || o.list == nil || a.C != seekStart && a.C != seekCurrent {
		return 0, errPass
	}
	to := int(a.B)
	switch {
	case a.C == seekStart && to == 0:
		o.list = nil
		return 0, errPass
	case a.C == seekCurrent:
		to += o.list.next
	}
	if to < 0 {
		return 0, syscall.EINVAL
	}
	o.list.next = to
	return to, nil
}
