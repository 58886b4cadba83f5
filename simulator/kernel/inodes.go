//go:build linux

package kernel

import (
	"cmp"
	"slices"
)

// inodes are the inodes that the program has seen, sorted by what they really are.
// A map with these numbers as keys would grow at another time in each run, and so
// move whatever is allocated after it.
type inodes []*inode

type identity struct{ dev, ino uint64 }

func (l inodes) search(id identity) (int, bool) {
	return slices.BinarySearchFunc(l, id, func(i *inode, id identity) int {
		return cmp.Or(cmp.Compare(i.id.dev, id.dev), cmp.Compare(i.id.ino, id.ino))
	})
}

func (l *inodes) remove(id identity) {
	if at, ok := l.search(id); ok {
		*l = slices.Delete(*l, at, at+1)
	}
}
