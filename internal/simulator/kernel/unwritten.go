//go:build linux

package kernel

import "slices"

// When Linux cannot write a page to the disk, it marks the page as clean all the same, so no later
// sync tries again. On ext4 and XFS the page stays in the cache with its new contents, until it is
// evicted or the power fails. Such data is unwritten: it can be read, and is not on the disk.
// Btrfs goes back to the contents of the disk at once. See Rebello et al., "Can Applications
// Recover from fsync Failures?" (USENIX ATC 2020).

// failWriteback is what a failing sync does to a file. It reports whether reads may now return
// other data than before.
func (d *disk) failWriteback(i *inode) (evicted bool) {
	if !i.pending() {
		return false
	}
	seed := &d.files.kernel.random
	peek := *seed // a copy: a further draw would change every recorded run with a failed sync
	evicted = d.names == "btrfs" || draw(&peek)>>63 == 0
	i.failures++
	i.capture(everything, 0)
	var cache []extent
	if !evicted {
		cache = i.unsyncedData()
	}
	writes := i.undo()
	drawFates(writes, seed)
	for _, w := range writes {
		if w.size == 0 { // the length is in the journal of the file system, which does not fail
			w.kept[0] = true
		}
	}
	i.redo(writes)
	resize(i.held, i.length)
	i.writes, i.unwritten = nil, nil
	for _, e := range cache {
		i.restore(e)
	}
	i.reimage()
	i.last(0)
	return evicted
}

// unsyncedData reads the parts of a file that may differ from the disk.
func (i *inode) unsyncedData() (all []extent) {
	var parts spans
	for n := range i.writes {
		w := &i.writes[n]
		parts.add(span{w.at, w.at + w.size})
	}
	for _, e := range i.unwritten {
		parts.add(span{e.at, e.end()})
	}
	for _, s := range parts {
		data := make([]byte, s.to-s.from)
		all = append(all, extent{s.from, data[:readAt(i.held, data, s.from)]})
	}
	return all
}

// restore puts cached data back into a file that has the contents of the disk, and notes as
// unwritten where the two differ.
func (i *inode) restore(cached extent) {
	stored := extent{cached.at, make([]byte, len(cached.data))}
	readAt(i.held, stored.data, stored.at)
	var differing spans
	for s := sectorAt(cached.at); s.from < cached.end(); s = sectorAt(s.to) {
		if !slices.Equal(cached.part(s).data, stored.part(s).data) {
			differing.add(s)
		}
	}
	for _, s := range differing {
		e := cached.part(s)
		writeAt(i.held, e.data, e.at)
		i.unwritten = append(i.unwritten, difference(stored.part(s), e.data))
	}
}

// difference is e without the bytes at both ends that are the same in other, which differs somewhere.
func difference(e extent, other []byte) extent {
	from, to := 0, len(other)
	for e.data[from] == other[from] {
		from++
	}
	for e.data[to-1] == other[to-1] {
		to--
	}
	return extent{e.at + int64(from), e.data[from:to]}
}

// wrote is called when a write is on the disk. Linux writes whole blocks, with any unwritten data in them.
func (i *inode) wrote(w *write) {
	if w.to < w.from {
		i.forget(span{w.to &^ (blockSize - 1), everything.to})
	} else {
		i.forget(blocks(w.at, w.size))
	}
}

// forget is called when the disk agrees with the page cache in a span of a file.
func (i *inode) forget(s span) {
	if len(i.unwritten) > 0 && s.from < s.to {
		i.unwritten = appendOutside(nil, i.unwritten, s)
	}
}

// takeFailure reports whether a writeback of the file has failed that o has not reported yet.
// Linux reports a failure once to each open file, and to those opened later only if none has reported it.
func (o *file) takeFailure() bool {
	i := o.inode
	failed := o.failures != i.failures
	o.failures, i.reported = i.failures, i.failures
	return failed
}
