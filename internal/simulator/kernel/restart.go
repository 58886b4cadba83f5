//go:build linux

package kernel

import (
	"cmp"
	"slices"
	"syscall"
	"unsafe"
)

// forkable reports whether copies of this process would be independent of each other. They would
// share the offsets of open files, mappings, inotify watches, temporary files and children.
func (k *Kernel) forkable() bool {
	f := k.files
	return len(f.open) == 0 && len(f.mappings) == 0 && len(f.watchers) == 0 && !f.tree.used && !f.tree.whole() && k.family == nil
}

// restart makes all that is drawn from now on follow from another seed. In a fork it also moves
// the temporary files out of the way of other forks.
func (k *Kernel) restart(seed uint64) {
	k.net.seed, k.random = seed, seed
	next := k.ports.next
	k.ports = newEphemeralPorts(k.net, k.since)
	k.ports.next = next
	if f := k.files; k.forkable() {
		pid, _ := raw(Args{Trap: syscall.SYS_GETPID}) // neither call can fail
		raw(Args{Trap: syscall.SYS_CLOCK_GETTIME, B: uintptr(unsafe.Pointer(&f.began))})
		number := decimal(1e7 + pid) // as in newTree
		f.tree.own = f.tree.own[:len(f.tree.own)-len(number)] + number
	}
}

// shufflesListings reports whether the world asks for shuffled directories.
var shufflesListings = func() bool { return false }

// shuffle orders the entries of a directory by a hash of their names, as ext4 does, if the world
// asks for that. The order is the same in each listing of a run.
func (f *files) shuffle(entries [][]byte) {
	if !shufflesListings() {
		return
	}
	hash := func(entry []byte) uint64 {
		x := f.kernel.net.seed
		for _, c := range []byte(entryName(entry)) {
			x = draw(&x) + uint64(c)
		}
		return draw(&x)
	}
	slices.SortStableFunc(entries, func(a, b []byte) int { return cmp.Compare(hash(a), hash(b)) })
}
