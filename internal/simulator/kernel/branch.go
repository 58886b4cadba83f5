//go:build linux

package kernel

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A branch of a cluster has copies of all files. The runtime calls these functions in a fork,
// outside any goroutine, so they must not allocate or lock.

// renumber replaces the identities of files on a device by those of their copies.
func (l inodes) renumber(device uint64, copies []abi.Copy) {
	for k := range l {
		known := &l[k]
		at, copied := slices.BinarySearchFunc(copies, known.id.ino, func(c abi.Copy, ino uint64) int { return cmp.Compare(c.Of, ino) })
		if !copied || known.id.dev != device {
			continue
		}
		if known.inode.id == known.id {
			known.inode.id.ino = copies[at].Inode
		}
		known.id.ino = copies[at].Inode
	}
	slices.SortFunc(l, func(a, b knownInode) int {
		return cmp.Or(cmp.Compare(a.id.dev, b.id.dev), cmp.Compare(a.id.ino, b.id.ino))
	})
}

// twin returns one of some descriptors that shares its offset with fd, as after dup, or -1.
func (f *files) twin(fd int32, among []abi.Handle) int32 {
	o := f.open[int(fd)]
	if o == nil || o.refs < 2 {
		return -1
	}
	for i := range among {
		if h := &among[i]; h.Kind == abi.HandleDescriptor && f.open[int(h.FD)] == o {
			return h.FD
		}
	}
	return -1
}
