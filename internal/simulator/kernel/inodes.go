//go:build linux

package kernel

import (
	"cmp"
	"slices"
	"syscall"
)

// An inode is what the simulation knows of a file beyond what the real one says. It gets
// its number when the program first sees it.
type inode struct {
	id                  identity
	number              uint64
	atime, mtime, ctime moment // unset while the real file decides
	chosen              bool   // the program has set mtime itself
	own                 bool   // it is on the machine's disk
	opened              int    // descriptors of the program
	unlinked            bool   // it has no name left, and ends with its last descriptor
	saved               int    // links that the disk keeps, to undo changes of names
	reserves            bool   // the program has called fallocate
	fifo                *pipe

	// For a file on a disk that may be full, or lose what was not synced:
	name      string // its latest, for reports
	length    int64
	measured  bool     // allocated is known
	allocated spans    // where a write needs no new block
	volume    *volume  // on which it takes space, once that is known
	charged   int64    // that space
	writes    []write  // that are not durable
	unsynced  int64    // bytes that these take, about
	dirty     bool     // the disk knows of them
	held      int      // our own descriptor, or 0
	mappings  int      // shared ones that are writable, or may become so
	mapped    bool     // the program writes to it through memory
	image     []extent // if so, its contents after the last of writes
	observer  *disk    // and who compares it with them

	// After a failed sync:
	unwritten []extent // what the disk has where the page cache has other data that no sync will write
	failures  int      // of writebacks
	reported  int      // of these, those that a sync has reported
}

// An identity is what the real kernel knows a file by.
type identity struct{ dev, ino uint64 }

func identify(st *syscall.Stat_t) identity { return identity{uint64(st.Dev), st.Ino} }

// inodes are those that the program has seen, sorted by identity. A map with these
// numbers as keys would grow at another time in each run, and so move whatever is
// allocated after it.
type inodes []knownInode

// A knownInode is an inode under one identity. The copy of a real file has two.
type knownInode struct {
	id    identity
	inode *inode
}

func (l inodes) search(id identity) (int, bool) {
	return slices.BinarySearchFunc(l, id, func(i knownInode, id identity) int {
		return cmp.Or(cmp.Compare(i.id.dev, id.dev), cmp.Compare(i.id.ino, id.ino))
	})
}

func (l *inodes) put(id identity, i *inode) {
	l.remove(id)
	at, _ := l.search(id)
	*l = slices.Insert(*l, at, knownInode{id, i})
}

func (l *inodes) remove(id identity) {
	if at, ok := l.search(id); ok {
		*l = slices.Delete(*l, at, at+1)
	}
}

// inode is that of a real file.
func (f *files) inode(st *syscall.Stat_t) *inode {
	if at, ok := f.inodes.search(identify(st)); ok {
		return f.inodes[at].inode
	}
	return f.newInode(st)
}

func (f *files) newInode(st *syscall.Stat_t) *inode {
	i := &inode{id: identify(st)}
	f.inodes.put(i.id, i)
	return i
}

// number is that of an inode, which the program is about to see.
func (f *files) number(i *inode) uint64 {
	if i.number == 0 {
		f.last++
		i.number = f.last
	}
	return i.number
}

// inodeAt is the inode at a place, or nil. It leaves the real status in f.stat.
func (f *files) inodeAt(p place) *inode {
	st, err := f.lstat(p)
	if err != nil {
		return nil
	}
	i := f.inode(st)
	i.own = i.own || p.own && f.disk != nil
	return i
}

// retire forgets an inode that has neither names nor descriptors: its real number is
// given to another file, at a moment that nobody knows.
func (f *files) retire(i *inode) {
	if i.unlinked && i.opened == 0 {
		f.inodes.remove(i.id)
		f.unwatch(i)
		i.charge(0)
	}
}
