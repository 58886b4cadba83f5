//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
)

// Calls that wait until data is on the disk. Others run meanwhile.

// quiet is how long nothing was synced before a sync is rare.
const quiet = instant(time.Second)

// latency draws how long it takes until data is on the disk: mostly less than a
// millisecond, now and then some.
func (f *files) latency() time.Duration {
	return 100*time.Microsecond + time.Duration(draw(&f.kernel.random)%uint64(400*time.Microsecond))<<(draw(&f.kernel.random)%4)
}

// callSync is fsync and fdatasync.
func (k *Kernel) callSync(a Args) (int, error) {
	f := k.files
	o := f.open[int(int32(a.A))]
	if f.disk == nil || o == nil || o.outside || o.flags&pathOnly != 0 {
		f.sleep(f.latency())
		return 0, errPass
	}
	return 0, f.disk.sync(o)
}

// callSyncAll is sync, which reports no errors.
func (k *Kernel) callSyncAll(Args) (int, error) {
	if f := k.files; f.disk == nil {
		f.sleep(f.latency())
	} else {
		f.disk.syncDevice(allDevices)
	}
	return 0, nil
}

// callSyncfs is sync for the volume of a descriptor.
func (k *Kernel) callSyncfs(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	if _, err := f.fstat(fd); err != nil {
		return 0, err
	}
	if d, o := f.disk, f.open[fd]; d != nil && o != nil && !o.outside && !o.pseudo {
		return 0, d.syncDevice(d.device(o.inode, o.name))
	}
	f.sleep(f.latency())
	return 0, nil
}

// allDevices stands for the number of any device.
const allDevices = -1

// device returns the number of the device that a sync has to reach for a file. The inode may be nil.
func (d *disk) device(i *inode, name string) int {
	if i != nil && i.volume != nil {
		return i.volume.minor
	}
	return d.files.volumeOf(name).minor
}

// sync waits until a file or directory is on the disk.
func (d *disk) sync(o *file) error { return d.syncPart(o, everything) }

// syncPart is sync for a part of a mapped file, or for everything.
func (d *disk) syncPart(o *file, part span) error {
	i, upto := o.inode, d.next()
	i.capture(part, upto)
	takes := d.files.latency()
	if f := d.suffers(DiskSlow); f != nil {
		takes += time.Duration(f.Arg)
	}
	d.files.sleep(takes)
	now := d.files.kernel.net.now()
	d.did(Operation{Call: "fsync", Name: or(o.name, "/")}, o.is(syscall.S_IFDIR) || now-d.synced > quiet)
	d.synced = now
	if d.suffers(DiskError) != nil {
		d.failSync(i, part, upto)
		o.takeFailure()
		return syscall.EIO
	}
	if o.takeFailure() {
		d.journalSync(i, part, upto, syscall.EIO)
		return syscall.EIO
	}
	if !d.idle {
		d.syncData(i, part, upto)
		d.syncNames(o, upto)
	}
	d.journalSync(i, part, upto, 0)
	return nil
}

// failSync is the sync of a file on a failing disk.
func (d *disk) failSync(i *inode, part span, upto int) {
	evicted := d.failWriteback(i)
	if d.journalSync(i, part, upto, syscall.EIO); evicted {
		d.journalContents(i, syscall.EIO)
	}
}

// syncData makes the writes to a part of a file durable, up to an operation.
func (d *disk) syncData(i *inode, part span, upto int) {
	if part == everything {
		i.last(upto)
	} else {
		i.pin(upto)
	}
}

// syncNames makes the changes of names durable that the sync of a file covers, up to an operation.
func (d *disk) syncNames(o *file, upto int) {
	name, device := or(o.name, "/"), d.device(o.inode, o.name)
	d.last(upto, func(c change) bool {
		return c.device == device && (d.names == "" || c.in(name) || d.names == "btrfs" && c.of(name))
	})
}

// syncDevice is sync for all files and directories of a device.
func (d *disk) syncDevice(device int) error {
	upto := d.next()
	for _, i := range d.dirtyOn(device) {
		i.capture(everything, upto)
	}
	d.files.sleep(d.files.latency())
	d.did(Operation{Call: "sync"}, false)
	if d.suffers(DiskError) != nil {
		for _, i := range d.dirtyOn(device) {
			d.failSync(i, everything, upto)
		}
		return syscall.EIO
	}
	for _, i := range d.dirtyOn(device) {
		if !d.idle {
			i.last(upto)
		}
		if device == allDevices {
			d.journalUnwritten(i)
		} else {
			d.journalSync(i, everything, upto, 0)
		}
	}
	if device == allDevices { // also of the files that earlier processes have written
		d.journalSync(nil, everything, upto, 0)
	}
	if !d.idle {
		d.last(upto, func(c change) bool { return device == allDevices || c.device == device })
	}
	return nil
}

// dirtyOn returns the dirty files of a device.
func (d *disk) dirtyOn(device int) []*inode {
	if device == allDevices {
		return d.dirty
	}
	return slices.DeleteFunc(slices.Clone(d.dirty), func(i *inode) bool { return d.device(i, i.name) != device })
}
