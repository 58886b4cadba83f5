//go:build linux

package kernel

import "syscall"

// Calls that change what is in a file.

func (k *Kernel) callChange(a Args) (int, error) {
	o := k.files.open[int(a.A)]
	if o == nil {
		return 0, errPass
	}
	o.inode.touch()
	if k.files.disk == nil || !o.own {
		return 0, errPass
	}
	return k.files.disk.write(o, a)
}

func (d *disk) write(o *file, a Args) (int, error) {
	i, at, size := o.inode, o.position(a), int64(a.C)
	if a.Trap == syscall.SYS_WRITEV || a.Trap == syscall.SYS_PWRITEV {
		size = int64(capacity((*syscall.Iovec)(pointer(a.B)), int(a.C)))
	}
	if d.suffers(DiskError) != nil {
		return 0, syscall.EIO
	}
	if at+size > i.length && d.suffers(DiskFull) != nil {
		const block = 4096 // the last one has room
		size = min(size, (i.length+block-1)&^(block-1)-at)
		if size <= 0 || a.Trap != syscall.SYS_WRITE && a.Trap != syscall.SYS_PWRITE64 {
			return 0, syscall.ENOSPC
		}
		a.C = uintptr(size)
	}
	if size == 0 {
		return 0, errPass
	}
	d.before(i, int(a.A), at, size, max(i.length, at+size))
	n, err := raw(a)
	if err != nil || int64(n) < size {
		i.length = length(int(a.A))
	}
	if err == nil && o.flags&syscall.O_DSYNC != 0 { // O_SYNC has this bit too
		err = d.sync(o)
	}
	return n, err
}

// position is where a write goes.
func (o *file) position(a Args) int64 {
	switch {
	case o.flags&syscall.O_APPEND != 0:
		return o.inode.length
	case a.Trap == syscall.SYS_PWRITE64 || a.Trap == syscall.SYS_PWRITEV:
		return int64(a.D)
	}
	const current = 1 // SEEK_CUR
	at, _ := raw(Args{Trap: syscall.SYS_LSEEK, A: a.A, C: current})
	return int64(at)
}

func (k *Kernel) callFtruncate(a Args) (int, error) {
	o := k.files.open[int(a.A)]
	if o == nil {
		return 0, errPass
	}
	return k.files.truncate(o, a)
}

func (f *files) truncate(o *file, a Args) (int, error) {
	o.inode.touch()
	if f.disk == nil || !o.own {
		return 0, errPass
	}
	if to := int64(a.B); to != o.inode.length && to >= 0 {
		f.disk.rare = f.disk.rare || to < o.inode.length
		f.disk.before(o.inode, int(a.A), min(to, o.inode.length), 0, to)
	}
	return raw(a)
}

// callTruncate is for a file that need not be open.
func (k *Kernel) callTruncate(a Args) (int, error) {
	if k.files.disk == nil {
		return k.callPath(a)
	}
	fd, err := k.callOpenat(Args{A: atCWD, B: a.A, C: syscall.O_WRONLY | syscall.O_CLOEXEC, Trap: syscall.SYS_OPENAT})
	if err != nil {
		return 0, err
	}
	_, err = k.callFtruncate(Args{Trap: syscall.SYS_FTRUNCATE, A: uintptr(fd), B: a.B})
	if err == errPass {
		_, err = raw(Args{Trap: syscall.SYS_FTRUNCATE, A: uintptr(fd), B: a.B})
	}
	k.callCloseFile(Args{A: uintptr(fd)})
	closeRaw(fd)
	return 0, err
}

// callFallocate makes a file longer, but uses no memory for that.
func (k *Kernel) callFallocate(a Args) (int, error) {
	o := k.files.open[int(a.A)]
	if k.files.disk == nil || o == nil || !o.own {
		return k.callChange(a)
	}
	d := k.files.disk
	const keepSize = 1
	end := int64(a.C + a.D)
	switch {
	case a.B&^keepSize != 0:
		return 0, syscall.EOPNOTSUPP
	case d.suffers(DiskError) != nil:
		return 0, syscall.EIO
	case d.suffers(DiskFull) != nil:
		return 0, syscall.ENOSPC
	case a.B == keepSize || end <= o.inode.length:
		return 0, nil
	}
	return k.callFtruncate(Args{Trap: syscall.SYS_FTRUNCATE, A: a.A, B: uintptr(end)})
}

// callSync takes as long as a disk does. Others run meanwhile.
func (k *Kernel) callSync(a Args) (int, error) {
	o := k.files.open[int(a.A)]
	if k.files.disk == nil || o == nil || o.outside {
		k.files.sleep(k.files.latency())
		return 0, errPass
	}
	return 0, k.files.disk.sync(o)
}

func (k *Kernel) callSyncAll(Args) (int, error) {
	if k.files.disk == nil {
		k.files.sleep(k.files.latency())
		return 0, nil
	}
	k.files.disk.syncAll()
	return 0, nil
}

// callCopyRange sends who copies on the way through memory.
func (k *Kernel) callCopyRange(Args) (int, error) {
	if k.files.disk == nil {
		return 0, errPass
	}
	return 0, syscall.EXDEV
}
