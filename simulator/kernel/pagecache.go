//go:build linux

package kernel

import (
	"encoding/binary"
	"slices"
	"syscall"
	"time"
)

// The page cache outlives a process, and not the power. A process that ends leaves a record of
// what is not on the disk yet in disk.lost. If the power fails while the machine is down, the next
// process undoes it before its program runs. Otherwise it counts as written back, but for the
// unwritten data of failed syncs, which the next process inherits from a second record.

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
	d.writeRecord(dirtyRecord, &pageCache{began: began, latest: d.latest, changes: d.changes}, dirty)
	d.writeRecord(unwrittenRecord, new(pageCache), unwritten)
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

// losePageCache applies a power cut that came after the process before had ended, and reports
// whether it has.
func (d *disk) losePageCache() bool {
	n := d.f.k.net
	cutSince := func(began time.Duration) int {
		return slices.IndexFunc(n.Faults, func(f Fault) bool {
			return f.Kind == PowerCut && f.From>>uint(n.Number)&1 != 0 && began <= f.At
		})
	}
	if cutSince(0) < 0 {
		return false
	}
	c := d.readRecord(dirtyRecord)
	if c == nil {
		return false
	}
	cut := cutSince(c.began) // had it come sooner, it would have ended that process
	if cut < 0 {
		return false
	}
	d.holdRecord(dirtyRecord, c)
	for n, i := range c.dirty {
		i.saved++
		remove(d.recordLink(unwrittenRecord, n), 0) // it would count as a name; that record has no more files than c
	}
	old := disk{f: d.f, latest: c.latest, dirty: c.dirty, changes: c.changes}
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
	d.holdRecord(unwrittenRecord, c)
	for _, i := range c.dirty {
		st, err := d.f.fstat(i.held)
		sure(0, err)
		i.id, i.length = identify(st), st.Size
		d.f.inodes.put(i.id, i)
		d.note(i)
	}
}

// A pageCache is the part of a disk that a power cut needs.
type pageCache struct {
	began   time.Duration
	latest  Operation
	dirty   []*inode
	changes []change
}

// code writes or reads the page cache.
func (p *pageCache) code(c *codec) {
	codeInt(c, &p.began)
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
