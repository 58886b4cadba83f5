//go:build linux

package kernel

import (
	"cmp"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// On Linux, data that a process has written but not synced stays in the page cache when the process ends. A restart
// keeps that data, and a power cut may lose it. Each simulated process has a kernel of its own, so a process that ends
// saves its page cache in the directory disk.lost. Before the program of the next process runs, one of three things
// happens:
//
//   - If the power failed while the machine was down, the kernel undoes what the power cut loses.
//   - If the harness has marked the page cache as written back (abi.Synced), the kernel inherits only the data that
//     failed syncs have left unwritten (see unwritten.go).
//   - Otherwise it inherits the whole page cache, which a later power cut can still lose.

// writeBackTime is the longest time for which Linux keeps a page dirty: vm.dirty_expire_centisecs plus
// vm.dirty_writeback_centisecs. The simulator counts it from the end of the process.
const writeBackTime = instant((30 + 5) * time.Second)

// A pageCache is a record of what a process has not synced: all that is needed to apply a power cut later.
type pageCache struct {
	began   time.Duration // when the process started
	saved   int           // this field and those below are copies of the fields of disk
	latest  Operation
	dirty   []*inode
	changes []change
}

// A recordName is the name of a file in disk.lost that holds a pageCache.
type recordName string

const (
	dirtyRecord     recordName = "/dirty"     // all that is not synced
	unwrittenRecord recordName = "/unwritten" // only the data that failed syncs have left unwritten
)

// recordLink returns the path of the hard link to the nth file of a record. A record cannot use the program's name
// for the file, because that name may change.
func (d *disk) recordLink(name recordName, n int) string { return d.lost + string(name) + decimal(n) }

// SavePageCache saves the page cache for the machine's next process. Call it when a process ends by anything but a
// power cut, with the time at which the process started. No code of the program may run afterwards.
func (k *Kernel) SavePageCache(began time.Duration) {
	d := k.files.disk
	if d == nil {
		return
	}
	d.writeBack(k.net.present())
	var dirty, unwritten []*inode
	for _, file := range d.dirty {
		file.capture(everything, 0)
		if len(file.writes) > 0 || len(file.unwritten) > 0 {
			dirty = append(dirty, file)
		}
		afterWriteBack := inode{name: file.name, held: file.held, unwritten: file.unwritten}
		for n := range file.writes {
			afterWriteBack.wrote(&file.writes[n])
		}
		if len(afterWriteBack.unwritten) > 0 && k.files.hasName(file) {
			unwritten = append(unwritten, &afterWriteBack)
		}
	}
	d.setDue(k.net.present() + writeBackTime)
	d.writeRecord(dirtyRecord, &pageCache{began: began, saved: d.saved, latest: d.latest, changes: d.changes}, dirty)
	d.writeRecord(unwrittenRecord, new(pageCache), unwritten)
}

// setDue sets the time by which Linux has written back the writes and the changes of names of this process.
// Inherited ones keep their earlier time.
func (d *disk) setDue(due instant) {
	for _, file := range d.dirty {
		for n := range file.writes {
			file.writes[n].due = cmp.Or(file.writes[n].due, due)
		}
	}
	for n := range d.changes {
		d.changes[n].due = cmp.Or(d.changes[n].due, due)
	}
}

// writeBack makes the writes and the changes of names durable that are due by now.
func (d *disk) writeBack(now instant) {
	for _, file := range d.dirty {
		for len(file.writes) > 0 && file.writes[0].due.passed(now) {
			file.wrote(&file.writes[0])
			file.writes = file.writes[1:]
		}
	}
	const inheritedOperation = 0 // the number of every operation of an earlier process
	d.last(inheritedOperation, func(c change) bool { return c.due.passed(now) })
}

// writeRecord adds files to cache, links to each, and saves cache under a name. It does not save an empty record.
func (d *disk) writeRecord(name recordName, cache *pageCache, files []*inode) {
	linkat := Args{Trap: syscall.SYS_LINKAT, A: atCWD, C: atCWD, E: atSymlinkFollow}
	for _, file := range files {
		_, err := rawTwo(linkat, procFD(file.held), d.recordLink(name, len(cache.dirty)))
		if err == syscall.ENOENT { // the file has no name, and will never get one again
			continue
		}
		panicIf(err)
		cache.dirty = append(cache.dirty, file)
	}
	if len(cache.dirty) > 0 || len(cache.changes) > 0 {
		var out codec
		cache.code(&out)
		panicIf(writeFile(d.lost+string(name), string(out.b)))
	}
}

// readRecord returns a record that the previous process has saved, or nil. It does not open the record's files.
func (d *disk) readRecord(name recordName) *pageCache {
	text := readFile(d.lost + string(name))
	if text == "" {
		return nil
	}
	cache := new(pageCache)
	cache.code(&codec{b: []byte(text), reads: true})
	return cache
}

// openFiles gives each file of a record a real descriptor, in inode.held.
func (d *disk) openFiles(name recordName, cache *pageCache) {
	for n, file := range cache.dirty {
		fd := orPanic(open(d.recordLink(name, n), pathOnly, 0))
		file.hold(fd)
		closeRaw(fd)
	}
}

// inherit handles the page cache of the previous process, as the top of this file describes.
// It reports whether the files in disk.lost are still needed.
func (d *disk) inherit() bool {
	cache := d.readRecord(dirtyRecord)
	if cache == nil || d.losePageCache(cache) {
		return false
	}
	if writtenBack := d.files.tree.lstat(d.lost+abi.Synced) != 0; !writtenBack {
		d.inheritDirty(cache)
		return true
	}
	if unwritten := d.readRecord(unwrittenRecord); unwritten != nil {
		d.adopt(unwrittenRecord, unwritten)
	}
	return false
}

// losePageCache applies a power cut that came after the previous process had ended. It reports whether there was one.
func (d *disk) losePageCache(cache *pageCache) bool {
	network := d.files.kernel.net
	// A power cut after that process started also came after its end. Otherwise it would have ended the process,
	// and there would be no record.
	index := slices.IndexFunc(network.Faults, func(f Fault) bool {
		hitsMachine := f.From>>uint(network.Number)&1 != 0
		return f.Kind == PowerCut && hitsMachine && cache.began <= f.At
	})
	if index < 0 {
		return false
	}
	cut := network.Faults[index]
	d.openFiles(dirtyRecord, cache)
	for n, file := range cache.dirty {
		file.saved++
		// A link of the other record would count as a name of the file. That record has no more files than
		// this one, so the loop removes all of its links.
		remove(d.recordLink(unwrittenRecord, n), 0)
	}
	previous := disk{files: d.files, latest: cache.latest, dirty: cache.dirty, changes: cache.changes}
	previous.writeBack(instant(cut.At))
	previous.powerCut(cut.Arg)
	for _, file := range cache.dirty {
		closeRaw(file.held)
	}
	return true
}

// adopt makes the files of a record dirty files of this process.
func (d *disk) adopt(name recordName, cache *pageCache) {
	d.openFiles(name, cache)
	for _, file := range cache.dirty {
		stat, err := d.files.fstat(file.held)
		panicIf(err)
		file.id, file.length, file.saved = identify(stat), stat.Size, 0
		for _, w := range file.writes {
			file.unsynced += int64(len(w.old))
		}
		d.files.inodes.put(file.id, file)
		d.note(file)
	}
}

// inheritDirty takes over all that the previous process has not synced, and deletes both records.
func (d *disk) inheritDirty(cache *pageCache) {
	d.adopt(dirtyRecord, cache)
	for _, name := range []recordName{dirtyRecord, unwrittenRecord} {
		for n := range cache.dirty {
			remove(d.recordLink(name, n), 0)
		}
		remove(d.lost+string(name), 0)
	}
	d.saved, d.changes = cache.saved, cache.changes

	// A rename or an unlink keeps a link to the file that it has replaced, so that a power cut can bring it back.
	for n := range d.changes {
		replaced := &d.changes[n].replaced
		if replaced.link == "" || d.files.tree.lstat(replaced.link) == 0 {
			continue
		}
		stat := &d.files.tree.stat
		file := d.files.inode(stat)
		replaced.inode = file
		file.own = true
		file.saved++
		if file.saved == int(stat.Nlink) { // all its links are in disk.lost, so the program has no name for it
			file.unlinked = true
			d.files.retire(file)
		}
	}
	d.writeBack(d.files.kernel.since)
}

// code writes the record to c, or reads it from c.
func (p *pageCache) code(c *codec) {
	codeInt(c, &p.began)
	codeInt(c, &p.saved)
	c.texts(&p.latest.Call, &p.latest.Name, &p.latest.To)
	codeInt(c, &p.latest.At, &p.latest.Size)
	codeList(c, &p.dirty, func(i **inode) {
		if c.reads {
			*i = &inode{own: true}
		}
		(*i).code(c)
	})
	// A change refers to a file by its index in p.dirty. Nothing else refers to a file that is not dirty, so a new
	// inode can take its place.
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

// code writes or reads the fields of a file that a record needs.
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
