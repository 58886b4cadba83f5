//go:build linux

package kernel

import (
	"path"
	"slices"
	"syscall"
	"time"
)

// A disk is that of a machine with a directory of its own. The files there are as the
// program sees them, ahead of what is on the disk: it remembers how to take back
// what was not synced. A nil disk never loses anything.
type disk struct {
	f       *files
	lost    string // directory for files that may get their names back
	saved   int    // files there
	count   int    // operations so far
	dirty   []*inode
	changes []change // of names, not on the disk yet
	synced  instant  // the latest sync
	rare    bool     // an operation was one after which faults do more harm than after others

	failed   instant // the latest call with EIO or ENOSPC
	failures int     // such calls in quick succession

	latest, latestRare Operation
	untold             string // the Call of latest, until Kernel.Did has heard of it

	names string // what makes a name last: the sync of any file, or another word of [Kernel.Disk]
	idle  bool   // a sync does nothing
	cutAt int    // the operation at which the power fails, or 0
}

// quiet is how long nothing was synced before a sync is rare.
const quiet = instant(time.Second)

// Root gives the machine a directory of its own. Whatever the program makes or changes
// lies there, also for the next process of this machine. All else it sees as it is.
// Files below the directories real are changed in place, and never lost.
func (k *Kernel) Root(dir string, real ...string) error {
	t := k.files.tree
	t.top, t.own, t.real, t.hidden = "", path.Clean(dir)+"/files", append(t.real, real...), map[string]bool{}
	t.cache = dcache{entries: map[string]*dentry{}}
	d := &disk{f: k.files, lost: path.Clean(dir) + "/lost"}
	k.files.disk = d
	t.readHidden()
	d.losePageCache()
	removeAll(d.lost)
	for _, dir := range []string{dir, t.own, d.lost} {
		if err := mkdir(dir, 0o700); err != nil && err != syscall.EEXIST {
			return err
		}
	}
	return nil
}

// next begins an operation and returns its number.
func (d *disk) next() int {
	d.count++
	if d.count == d.cutAt {
		d.f.k.PowerCut(d.f.k.random)
		raw(Args{Trap: syscall.SYS_KILL, A: uintptr(sure(raw(Args{Trap: syscall.SYS_GETPID}))), B: uintptr(syscall.SIGKILL)})
	}
	return d.count
}

func sure(n int, err error) int {
	if err != nil {
		panic("kernel: " + err.Error())
	}
	return n
}

// suffers returns the fault of a kind that the machine has now, or nil.
func (d *disk) suffers(kind FaultKind) *Fault {
	if d == nil || len(d.f.k.net.Faults) == 0 {
		return nil
	}
	n, now := d.f.k.net, d.f.k.net.now()
	for i := range n.Faults {
		if f := &n.Faults[i]; f.appliesTo(kind, n.Number, now) {
			return f
		}
	}
	return nil
}

// throttle makes a failing call take time if many have just failed. A server that retries without
// a pause would otherwise take a minute of CPU time for each second of a fault.
func (d *disk) throttle(err error) {
	const many, quick, takes = 100, instant(time.Millisecond), 10 * time.Millisecond
	if d == nil || err != syscall.EIO && err != syscall.ENOSPC {
		return
	}
	if d.f.k.net.now()-d.failed > quick {
		d.failures = 0
	}
	if d.failures++; d.failures > many {
		d.f.sleep(takes)
	}
	d.failed = d.f.k.net.now()
}

// room reports an error if there is none for a new file. A DiskFull with an Arg leaves inodes free,
// and of new files only a directory needs a block.
func (d *disk) room(p place, directory bool) error {
	if d == nil || p.outside {
		return nil
	}
	if full := d.suffers(DiskFull); full != nil && (directory || full.Arg == 0) || !d.f.fits(d.f.volumeOf(p.name), blockSize) {
		return syscall.ENOSPC
	}
	return nil
}

// renamed notes a change of the name of a place.
func (d *disk) renamed(p place, c change) {
	if d == nil || p.outside {
		return
	}
	c.number, c.to, c.realTo = d.count+1, p.name, p.real
	d.changes = append(d.changes, c)
	d.next()
	if c.kind != created { // files.make knows the file
		d.journalChange(&c, false)
	}
	d.did(c.operation(), c.kind != created)
	if len(d.changes) > 1000 { // the disk does not wait for ever
		d.last(d.changes[500].number, nil)
	}
}

// last is called when names are on the disk: all up to an operation, or only some of these.
func (d *disk) last(upto int, some func(change) bool) {
	d.changes = slices.DeleteFunc(d.changes, func(c change) bool {
		durable := c.number <= upto && (some == nil || some(c))
		if durable {
			c.replaced.discard()
		}
		return durable
	})
}

// sync waits until a file or directory is on the disk. Others run meanwhile.
func (d *disk) sync(o *file) error { return d.syncPart(o, everything) }

// syncPart is sync for a part of a mapped file, or for everything.
func (d *disk) syncPart(o *file, part span) error {
	upto := d.next()
	o.inode.capture(part, upto)
	takes := d.f.latency()
	if f := d.suffers(DiskSlow); f != nil {
		takes += time.Duration(f.Arg)
	}
	d.f.sleep(takes)
	now := d.f.k.net.now()
	d.did(Operation{Call: "fsync", Name: or(o.name, "/")}, o.is(syscall.S_IFDIR) || now-d.synced > quiet)
	d.synced = now
	if d.suffers(DiskError) != nil {
		unsure := o.inode.unsure()
		o.inode.drop(&d.f.k.random)
		if d.journalSync(o.inode, part, upto, syscall.EIO); unsure {
			d.journalContents(o.inode, syscall.EIO)
		}
		return syscall.EIO
	}
	if d.journalSync(o.inode, part, upto, 0); d.idle {
		return nil
	}
	if part == everything {
		o.inode.last(upto)
	} else {
		o.inode.pin(upto)
	}
	name := or(o.name, "/")
	switch d.names {
	case "":
		d.last(upto, nil)
	case "btrfs":
		d.last(upto, func(c change) bool { return c.in(name) || c.of(name) })
	case "strict":
		d.last(upto, func(c change) bool { return c.in(name) })
	}
	return nil
}

// syncAll is sync for all files and directories.
func (d *disk) syncAll() {
	upto := d.next()
	for _, i := range d.dirty {
		i.capture(everything, upto)
	}
	d.f.sleep(d.f.latency())
	d.did(Operation{Call: "sync"}, false)
	if d.journalSync(nil, everything, upto, 0); d.idle {
		return
	}
	for _, i := range d.dirty {
		i.last(upto)
	}
	d.last(upto, nil)
}

// PowerCut leaves in the directory of the machine what a disk may have kept: of what
// was not synced all, a part, or nothing, and that follows from the seed. It is for
// a moment when nobody else runs, and nothing may run after it.
func (k *Kernel) PowerCut(seed uint64) {
	k.net.powerOff()
	k.endChildren()
	if d := k.files.disk; d != nil {
		d.powerCut(seed)
	}
}

func (d *disk) powerCut(seed uint64) {
	k := d.f.k
	k.report("last", d.latest)
	k.files.stamp()
	for _, i := range d.dirty {
		if i.unsure() {
			i.lose(&seed)
			i.stamp(i.held)
			d.journalContents(i, 0)
		}
	}
	kept := len(d.changes) // names may last before what is in the files
	if draw(&seed)%2 == 0 {
		kept = int(draw(&seed) % uint64(len(d.changes)+1))
	}
	for n := len(d.changes) - 1; n >= kept; n-- {
		// If later changes are durable, a link may be where a directory was.
		if c, t := d.changes[n], k.files.tree; t.reaches(c.to) && t.reaches(c.from) {
			c.undo(t)
			d.journalChange(&d.changes[n], true)
			k.report("lost", c.operation())
		}
	}
	for _, i := range d.dirty { // only now it is known which files there are
		k.reportLosses(i)
		i.writes = nil
	}
}

// latency draws how long it takes until data is on the disk: mostly less than a
// millisecond, now and then some.
func (f *files) latency() time.Duration {
	return 100*time.Microsecond + time.Duration(draw(&f.k.random)%uint64(400*time.Microsecond))<<(draw(&f.k.random)%4)
}
