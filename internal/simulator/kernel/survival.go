//go:build linux

package kernel

import "github.com/ijongo/ijongo/internal/simulator/abi"

// This file decides which of the unsynced writes of a file reach the disk. A disk writes a sector
// as a whole, so a sector ends up with the contents that it had at some moment: a write that
// survives there takes along all earlier writes to that sector.

// A fate is how much of a write, or of all writes of a file, gets to the disk.
type fate int

const (
	missing fate = iota
	whole
	torn         // of a write: some of its sectors
	mixed        // of a file: each write has a fate of its own
	first = torn // of a file: the first ones, and of the next one a part
)

// An undone is a write that has been taken back, and that may be done again.
type undone struct {
	*write
	data []byte // what it has written
	kept []bool // for each of its sectors, whether it survives; a change of the length has one element
}

// sectorAt is the sector that holds an offset.
func sectorAt(at int64) span {
	at &^= sectorSize - 1
	return span{at, at + sectorSize}
}

// sector is the nth sector of a write.
func (u *undone) sector(n int) span { return sectorAt(u.at + int64(n)*sectorSize) }

// lose is what a power cut does to a file: its writes are undone, and all of them, the
// first ones, or any are done again, some only in part.
func (i *inode) lose(seed *uint64) {
	i.capture(everything, 0)
	writes := i.undo()
	if loss, applies := abi.LossOf(*seed, i.name); loss == abi.LoseBySeed {
		drawFates(writes, seed)
	} else if applies {
		keepOutside(writes, lostBy(loss, writes))
	} else {
		keepOutside(writes, span{})
	}
	i.redo(writes)
}

// undo takes back all writes of a file.
func (i *inode) undo() []undone {
	writes := make([]undone, len(i.writes))
	for n := len(writes) - 1; n >= 0; n-- {
		w := &i.writes[n]
		data := make([]byte, w.size)
		data = data[:readAt(i.held, data, w.at)]
		parts := bitIf(w.size == 0, 1)
		if len(data) > 0 {
			parts = int(w.at%sectorSize+int64(len(data))+sectorSize-1) / sectorSize
		}
		writes[n] = undone{w, data, make([]bool, parts)}
		writeAt(i.held, w.old, w.at)
		resize(i.held, w.from)
	}
	return writes
}

// drawFates chooses the parts of the writes that survive.
func drawFates(writes []undone, seed *uint64) {
	if len(writes) == 0 {
		return
	}
	how, count := fate(draw(seed)%4), int(draw(seed)%uint64(len(writes)))
	for n, w := range writes {
		each := how
		switch {
		case w.pinned:
			each = whole
		case how == mixed:
			each = fate(draw(seed) % 3)
		case how == first && n < count:
			each = whole
		case how == first && n > count:
			each = missing
		}
		for part := range w.kept {
			w.kept[part] = each == whole || each != missing && draw(seed)&1 == 0 || w.spared // the same is drawn without an experiment
		}
	}
}

// lostBy returns the part of a file in which a loss takes the writes.
func lostBy(loss abi.Loss, writes []undone) (lost span) {
	if loss == abi.LoseWrites || loss == abi.LoseAll {
		return everything
	}
	for _, w := range writes {
		switch {
		case len(w.data) == 0:
		case loss == abi.LoseHead:
			return w.sector(0)
		case loss == abi.LoseTail:
			lost = w.sector(len(w.kept) - 1)
		}
	}
	return lost
}

// keepOutside lets the writes survive, except in lost, which is one sector, everything or nothing.
func keepOutside(writes []undone, lost span) {
	for _, w := range writes {
		for part := range w.kept {
			w.kept[part] = w.pinned || w.spared || lost != everything && (w.size == 0 || w.sector(part) != lost)
		}
	}
}

// keepEarlier adds to the surviving parts the earlier ones that they depend on, and returns the
// sectors that are written. A file system commits changes of a file's length in order, and before
// the blocks that are allocated for later writes to the affected range.
func keepEarlier(writes []undone) (written spans) {
	resized := false
	for n := len(writes) - 1; n >= 0; n-- {
		w := &writes[n]
		if w.size == 0 {
			resized = resized || w.kept[0] || written.overlaps(span{w.sector(0).from, everything.to})
			w.kept[0] = resized
			continue
		}
		for part := range w.kept {
			if s := w.sector(part); written.overlaps(s) {
				w.kept[part] = true
			} else if w.kept[part] {
				written.add(s)
			}
		}
	}
	return written
}

// redo leaves in the file what the disk has. Afterwards i.unwritten is the unwritten data that was lost.
func (i *inode) redo(writes []undone) {
	for _, s := range keepEarlier(writes) {
		i.forget(s)
	}
	for _, w := range writes {
		for part, kept := range w.kept {
			switch w.dropped, w.redone = w.dropped || !kept, w.redone || kept; {
			case kept && w.size == 0:
				resize(i.held, w.to)
				i.forget(span{w.to, everything.to})
			case kept:
				e := extent{w.at, w.data}.part(w.sector(part))
				writeAt(i.held, e.data, e.at)
			}
		}
	}
	for _, e := range i.unwritten {
		writeAt(i.held, e.data, e.at)
	}
}
