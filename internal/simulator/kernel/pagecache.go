//go:build linux

package kernel

import (
	"cmp"
	"encoding/binary"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// The page cache outlives a process, and not the power. A process that ends leaves a record of
// what is not on the disk yet in disk.lost. If the power fails while the machine is down, the next
// process undoes it before its program runs. Otherwise that process inherits it.
//
// A disk without keepsCache counts it as written back instead, but for the unwritten data of failed
// syncs, which the next process inherits from a second record.

// writeBackTime is how long Linux keeps a page dirty at most: vm.dirty_expire_centisecs, and then up to
// vm.dirty_writeback_centisecs. It counts from the end of a process here.
const writeBackTime = instant((30 + 5) * time.Second)

// A cacheRecord is the name of such a record. Beside it is a link to each of its files, which may get other names.
type cacheRecord string

const (
	dirtyRecord     cacheRecord = "/dirty"
	unwrittenRecord cacheRecord = "/unwritten"
)

func (d *disk) recordLink(r cacheRecord, n int) string { return d.lost + string(r) + decimal(n) }

// SavePageCache is for the end of a process that began at some time, unless a power cut has ended
// it. Nothing of the program may run after it.
func (k *Kernel) SavePageCache(began time.Duration) {
	d := k.files.disk
	if d == nil {
		return
	}
	d.writeBack(k.net.present())
	var dirty, unwritten []*inode
	for _, i := range d.dirty {
		if i.capture(everything, 0); len(i.writes)+len(i.unwritten) > 0 {
			dirty = append(dirty, i)
		}
		left := inode{name: i.name, held: i.held, unwritten: i.unwritten}
		for n := range i.writes {
			left.wrote(&i.writes[n])
		}
		if len(left.unwritten) > 0 && k.files.hasName(i) {
			unwritten = append(unwritten, &left)
		}
	}
	if d.keepsCache {
		d.setDue(k.net.present() + writeBackTime)
	}
	d.writeRecord(dirtyRecord, &pageCache{began: began, kept: d.keepsCache, saved: d.saved, latest: d.latest, changes: d.changes}, dirty)
	d.writeRecord(unwrittenRecord, new(pageCache), unwritten)
}

// setDue says when the writes and the changes of names of this process will have been written back.
func (d *disk) setDue(due instant) {
	for _, i := range d.dirty {
		for n := range i.writes {
			i.writes[n].due = cmp.Or(i.writes[n].due, due)
		}
	}
	for n := range d.changes {
		d.changes[n].due = cmp.Or(d.changes[n].due, due)
	}
}

// writeBack makes durable what is due by an instant.
func (d *disk) writeBack(now instant) {
	for _, i := range d.dirty {
		for ; len(i.writes) > 0 && i.writes[0].due.passed(now); i.writes = i.writes[1:] {
			i.wrote(&i.writes[0])
		}
	}
	d.last(0, func(c change) bool { return c.due.passed(now) }) // what is inherited has the number 0
}

// writeRecord adds files to c and writes it, unless it is empty.
func (d *disk) writeRecord(r cacheRecord, c *pageCache, files []*inode) {
	for _, i := range files {
		_, err := rawTwo(Args{Trap: syscall.SYS_LINKAT, A: atCWD, C: atCWD, E: atSymlinkFollow}, procFD(i.held), d.recordLink(r, len(c.dirty)))
		if err != syscall.ENOENT { // or it has no name, and will get none
			sure(0, err)
			c.dirty = append(c.dirty, i)
		}
	}
	if len(c.dirty)+len(c.changes) > 0 {
		var out codec
		c.code(&out)
		sure(0, writeFile(d.lost+string(r), string(out.b)))
	}
}

// readRecord returns a record of the process before, or nil. Its files are not held yet.
func (d *disk) readRecord(r cacheRecord) *pageCache {
	text := readFile(d.lost + string(r))
	if text == "" {
		return nil
	}
	c := new(pageCache)
	c.code(&codec{b: []byte(text), reads: true})
	return c
}

// holdRecord holds the files of a record.
func (d *disk) holdRecord(r cacheRecord, c *pageCache) {
	for n, i := range c.dirty {
		fd := sure(open(d.recordLink(r, n), pathOnly, 0))
		i.hold(fd)
		closeRaw(fd)
	}
}

// inherit takes over what the process before has left in the page cache, or applies a power cut that came
// after its end. It reports whether disk.lost is still needed.
func (d *disk) inherit() bool {
	c := d.readRecord(dirtyRecord)
	switch {
	case c == nil || d.losePageCache(c):
	case c.kept && d.f.tree.lstat(d.lost+abi.Synced) == 0:
		d.inheritDirty(c)
		return true
	default:
		d.inheritUnwritten()
	}
	return false
}

// losePageCache applies a power cut that came after the process of a record had ended, and reports
// whether it has.
func (d *disk) losePageCache(c *pageCache) bool {
	n := d.f.k.net
	cut := slices.IndexFunc(n.Faults, func(f Fault) bool { // had it come sooner, it would have ended that process
		return f.Kind == PowerCut && f.From>>uint(n.Number)&1 != 0 && c.began <= f.At
	})
	if cut < 0 {
		return false
	}
	d.holdRecord(dirtyRecord, c)
	for n, i := range c.dirty {
		i.saved++
		remove(d.recordLink(unwrittenRecord, n), 0) // it would count as a name; that record has no more files than c
	}
	old := disk{f: d.f, latest: c.latest, dirty: c.dirty, changes: c.changes}
	old.writeBack(instant(n.Faults[cut].At))
	old.powerCut(n.Faults[cut].Arg)
	for _, i := range c.dirty {
		closeRaw(i.held)
	}
	return true
}

// inheritUnwritten takes over the unwritten data of the process before.
func (d *disk) inheritUnwritten() {
	c := d.readRecord(unwrittenRecord)
	if c == nil {
		return
	}
	d.adopt(unwrittenRecord, c)
}

// adopt makes the files of a record dirty files of this process.
func (d *disk) adopt(r cacheRecord, c *pageCache) {
	d.holdRecord(r, c)
	for _, i := range c.dirty {
		st, err := d.f.fstat(i.held)
		sure(0, err)
		i.id, i.length, i.saved = identify(st), st.Size, 0
		for _, w := range i.writes {
			i.unsynced += int64(len(w.old))
		}
		d.f.inodes.put(i.id, i)
		d.note(i)
	}
}

// inheritDirty takes over all that the process before has not synced.
func (d *disk) inheritDirty(c *pageCache) {
	d.adopt(dirtyRecord, c)
	for _, r := range []cacheRecord{dirtyRecord, unwrittenRecord} {
		for n := range c.dirty {
			remove(d.recordLink(r, n), 0)
		}
		remove(d.lost+string(r), 0)
	}
	d.saved, d.changes = c.saved, c.changes
	for n := range d.changes {
		b := &d.changes[n].replaced
		if b.link == "" || d.f.tree.lstat(b.link) == 0 {
			continue
		}
		st := &d.f.tree.stat
		b.inode = d.f.inode(st)
		b.inode.own = true
		if b.inode.saved++; b.inode.saved == int(st.Nlink) { // it has no name of the program's
			b.inode.unlinked = true
			d.f.retire(b.inode)
		}
	}
	d.writeBack(d.f.k.since)
}

// A pageCache is the part of a disk that a power cut needs.
type pageCache struct {
	began   time.Duration
	kept    bool // see disk.keepsCache
	saved   int
	latest  Operation
	dirty   []*inode
	changes []change
}

// code writes or reads the page cache.
func (p *pageCache) code(c *codec) {
	codeInt(c, &p.began)
	c.flag(&p.kept)
	codeInt(c, &p.saved)
	c.texts(&p.latest.Call, &p.latest.Name, &p.latest.To)
	codeInt(c, &p.latest.At, &p.latest.Size)
	codeList(c, &p.dirty, func(i **inode) {
		if c.reads {
			*i = &inode{own: true}
		}
		(*i).code(c)
	})
	// A file that is not dirty matters to nothing but its change.
	file := func(i **inode) {
		n := slices.Index(p.dirty, *i)
		if codeInt(c, &n); c.reads && n >= 0 {
			*i = p.dirty[n]
		} else if c.reads {
			*i = new(inode)
		}
	}
	codeList(c, &p.changes, func(ch *change) {
		codeInt(c, &ch.kind)
		codeInt(c, &ch.device)
		codeInt(c, &ch.due)
		c.flag(&ch.spared)
		c.texts(&ch.from, &ch.to, &ch.realFrom, &ch.realTo, &ch.replaced.link)
		codeInt(c, &ch.replaced.mode)
		file(&ch.moved)
		file(&ch.replaced.inode)
		codeList(c, &ch.hidden, func(name *string) { c.texts(name) })
	})
}

func (i *inode) code(c *codec) {
	c.texts(&i.name)
	codeInt(c, &i.saved)
	c.flag(&i.mtime.set)
	codeInt(c, &i.mtime.Sec, &i.mtime.Nsec)
	codeList(c, &i.writes, func(w *write) {
		codeInt(c, &w.at, &w.size, &w.from, &w.to)
		codeInt(c, &w.due)
		c.bytes(&w.old)
		c.flag(&w.pinned)
		c.flag(&w.spared)
	})
	codeList(c, &i.unwritten, func(e *extent) {
		codeInt(c, &e.at)
		c.bytes(&e.data)
	})
}

// A codec appends values to b, or reads them from it, so that one list of fields serves both.
type codec struct {
	b     []byte
	reads bool
}

func codeInt[T ~int | ~int64 | ~uint32](c *codec, values ...*T) {
	for _, v := range values {
		if c.reads {
			n, size := binary.Varint(c.b)
			*v, c.b = T(n), c.b[size:]
		} else {
			c.b = binary.AppendVarint(c.b, int64(*v))
		}
	}
}

func codeList[T any](c *codec, list *[]T, each func(*T)) {
	n := len(*list)
	if codeInt(c, &n); c.reads {
		*list = make([]T, n)
	}
	for i := range *list {
		each(&(*list)[i])
	}
}

func (c *codec) flag(v *bool) {
	n := bitIf(*v, 1)
	codeInt(c, &n)
	*v = n != 0
}

func (c *codec) bytes(v *[]byte) {
	n := len(*v)
	if codeInt(c, &n); c.reads {
		*v, c.b = c.b[:n:n], c.b[n:]
	} else {
		c.b = append(c.b, *v...)
	}
}

func (c *codec) texts(values ...*string) {
	for _, v := range values {
		b := []byte(*v)
		if c.bytes(&b); c.reads {
			*v = string(b)
		}
	}
}
