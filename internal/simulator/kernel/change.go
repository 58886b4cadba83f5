//go:build linux

package kernel

import (
	"path"
	"syscall"
)

// A change is one of names that is not on the disk yet, with all that it takes to undo it.
type change struct {
	number           int
	device           int     // see disk.device
	due              instant // like write.due
	kind             changeKind
	spared           bool   // an experiment lets it survive a power cut
	from, to         string // from is "" if nothing was renamed
	realFrom, realTo string
	moved            *inode   // by a rename
	replaced         backup   // what had the name to
	hidden           []string // real files that it hides
}

type changeKind uint32

const (
	created changeKind = iota
	unlinked
	renamed
	exchanged
)

// in reports whether the change is one of names in a directory.
func (c change) in(directory string) bool { return path.Dir(c.to) == directory }

// of reports whether a file has the changed name, had it, or lies below it.
func (c change) of(file string) bool {
	return c.from == file || within(file, c.to)
}

// undo takes the change back. Its calls may fail if later changes are durable, which then prevail.
func (c *change) undo(t *tree) {
	switch c.kind {
	case created:
		removeAll(c.realTo)
	case renamed:
		rename(c.realTo, c.realFrom)
		c.moved.name = c.from
	case exchanged:
		renameAt(place{real: c.realFrom}, place{real: c.realTo}, renameExchange)
	}
	c.replaced.restore(c.realTo)
	t.hideAll(c.hidden, false)
}

// A backup keeps a file that is losing a name, until that change is on the disk. The zero value
// is none.
type backup struct {
	inode *inode // of a file
	link  string // to it, in disk.lost
	mode  uint32 // of a directory, which is empty
}

// save returns a backup of the file i at a place.
func (d *disk) save(p place, i *inode) backup {
	switch {
	case d == nil || !p.own || i == nil:
	case p.is(syscall.S_IFDIR):
		return backup{mode: p.mode}
	default:
		d.saved++
		at := d.lost + "/" + decimal(d.saved)
		if link(p.real, at) == nil {
			i.saved++
			return backup{inode: i, link: at}
		}
	}
	return backup{}
}

// restore gives the file a real name again.
func (b backup) restore(name string) {
	if b.mode != 0 {
		mkdir(name, b.mode&0o7777)
	} else if b.link != "" {
		b.inode.saved--
		rename(b.link, name)
	}
}

// discard lets the file go for good.
func (b backup) discard() {
	if b.link != "" {
		b.inode.saved--
		remove(b.link, 0)
	}
}
