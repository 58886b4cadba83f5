//go:build linux

package kernel

import (
	"path"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A disk is that of a machine with a directory of its own. The files there are as the
// program sees them, ahead of what is on the disk: it remembers how to take back
// what was not synced. A nil disk never loses anything.
type disk struct {
	files   *files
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

// Root gives the machine a directory of its own. Whatever the program makes or changes
// lies there, also for the next process of this machine. All else it sees as it is.
// Files below the directories real are changed in place, and never lost.
func (k *Kernel) Root(dir string, real ...string) error {
	t := k.files.tree
	t.top, t.own, t.real, t.hidden = "", path.Clean(dir)+"/files", append(t.real, real...), map[string]bool{}
	t.cache = dcache{entries: map[string]*dentry{}}
	d := &disk{files: k.files, lost: path.Clean(dir) + "/lost"}
	k.files.disk = d
	t.readHidden()
	if !d.inherit() {
		removeAll(d.lost)
	}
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
		d.files.kernel.PowerCut(d.files.kernel.random)
		raw(Args{Trap: syscall.SYS_KILL, A: uintptr(orPanic(raw(Args{Trap: syscall.SYS_GETPID}))), B: uintptr(syscall.SIGKILL)})
	}
	return d.count
}

// suffers returns the fault of a kind that the machine has now, or nil.
func (d *disk) suffers(kind FaultKind) *Fault {
	if d == nil || len(d.files.kernel.net.Faults) == 0 || kind != DiskSlow && d.spares(abi.SpareDiskError) {
		return nil
	}
	n, now := d.files.kernel.net, d.files.kernel.net.now()
	for i := range n.Faults {
		f := &n.Faults[i]
		if f.To&abi.Selective != 0 && !d.spares(abi.Selected) {
			continue
		}
		if f.appliesTo(kind, n.Number, now) {
			onFelt(i)
			return f
		}
	}
	return nil
}

// onDiskError is called when a call fails with EIO or ENOSPC.
var onDiskError = func() {}

// throttle makes a failing call take time if many have just failed. A server that retries without
// a pause would otherwise take a minute of CPU time for each second of a fault.
func (d *disk) throttle(err error) {
	const many, quick, takes = 100, instant(time.Millisecond), 10 * time.Millisecond
	if d == nil || err != syscall.EIO && err != syscall.ENOSPC {
		return
	}
	if onDiskError(); d.files.kernel.net.now()-d.failed > quick {
		d.failures = 0
	}
	if d.failures++; d.failures > many {
		d.files.sleep(takes)
	}
	d.failed = d.files.kernel.net.now()
}

// room reports an error if there is none for a new file. A DiskFull with an Arg leaves inodes free,
// and of new files only a directory needs a block.
func (d *disk) room(p place, directory bool) error {
	if d == nil || p.outside {
		return nil
	}
	if full := d.suffers(DiskFull); full != nil && (directory || full.Arg == 0) || !d.files.fits(d.files.volumeOf(p.name), blockSize) {
		return syscall.ENOSPC
	}
	return nil
}

// renamed notes a change of the name of a place.
func (d *disk) renamed(p place, c change) {
	if d == nil || p.outside {
		return
	}
	c.number, c.to, c.realTo, c.device = d.count+1, p.name, p.real, d.device(nil, p.name)
	c.spared = d.spares(abi.SpareLoss)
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

// PowerCut leaves in the directory of the machine what a disk may have kept: of what
// was not synced all, a part, or nothing, and that follows from the seed. It is for
// a moment when nobody else runs, and nothing may run after it.
func (k *Kernel) PowerCut(seed uint64) {
	k.net.powerOff()
	k.endChildren()
	if d := k.files.disk; d != nil {
		d.writeBack(k.net.present())
		d.powerCut(seed)
	}
}

func (d *disk) powerCut(seed uint64) {
	k := d.files.kernel
	k.report("last", d.latest)
	k.files.stamp()
	for _, i := range d.dirty {
		if i.unsure() {
			i.lose(&seed)
			i.stamp(i.held)
			d.journalContents(i, 0)
		}
	}
	for rest := slices.Clone(d.changes); len(rest) > 0; { // each device has a journal of its own
		device := rest[0].device
		d.loseNames(slices.DeleteFunc(slices.Clone(rest), func(c change) bool { return c.device != device }), &seed)
		rest = slices.DeleteFunc(rest, func(c change) bool { return c.device == device })
	}
	for _, i := range d.dirty { // only now it is known which files there are
		k.reportLosses(i)
		i.writes, i.unwritten = nil, nil
	}
}

// keptNames returns how many of the first changes of one device survive.
func keptNames(changes []change, seed *uint64) int {
	loss, _ := abi.LossOf(*seed, "")
	if loss == abi.LoseBySeed && draw(seed)%2 == 0 {
		return int(draw(seed) % uint64(len(changes)+1))
	}
	for n, c := range changes {
		if _, applies := abi.LossOf(*seed, c.to); applies && (loss == abi.LoseNames || loss == abi.LoseAll) {
			return n
		}
	}
	return len(changes) // names may last before what is in the files
}

// loseNames undoes the last ones of the changes of one device, or none.
func (d *disk) loseNames(changes []change, seed *uint64) {
	kept := keptNames(changes, seed)
	for n := len(changes) - 1; n >= kept && !changes[n].spared; n-- {
		// If later changes are durable, a link may be where a directory was.
		if c, t := &changes[n], d.files.tree; t.reaches(c.to) && t.reaches(c.from) {
			c.undo(t)
			d.journalChange(c, true)
			d.files.kernel.report("lost", c.operation())
		}
	}
}
