//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// Calls that look at a file and change nothing.

// blockSize is that of the simulated file system.
const blockSize = 4096

func roundUp(n int64) int64 { return (n + blockSize - 1) &^ (blockSize - 1) }

// diskStatus is what a status costs more on the disk of a machine.
const diskStatus = 50 * time.Nanosecond

// disguise takes out of the status of the file at p what would differ in the next
// run, or on another file system.
func (f *files) disguise(st *syscall.Stat_t, p place) {
	i := f.inode(st)
	if f.disk != nil {
		f.kernel.net.spend(diskStatus)
		if i.own = i.own || p.own; !p.outside {
			st.Dev = f.volumeOf(p.name).device()
		}
	}
	f.times(i, st)
	st.Ino, st.Blksize = f.number(i), blockSize
	if f.tree.sealed() {
		st.Uid, st.Gid = sealedID, sealedID
	}
	for range i.saved {
		st.Nlink--
	}
	switch kind := st.Mode & syscall.S_IFMT; {
	case kind == syscall.S_IFDIR:
		st.Size, st.Blocks = blockSize, blockSize/512
	case kind == syscall.S_IFLNK:
		if st.Blocks = 0; p.own && !p.open {
			st.Size = int64(len(f.tree.seen(readlink(p.absolute()))))
		}
	case !i.reserves:
		st.Blocks = min(st.Blocks, roundUp(st.Size)/512)
	case i.own:
		st.Blocks = i.allocated.size() / 512
	}
}

func (k *Kernel) callFstatFile(a Args) (int, error) {
	if _, err := raw(a); err != nil {
		return 0, err
	}
	p := place{outside: true}
	if o := k.files.open[int(int32(a.A))]; o != nil {
		p = o.place
	}
	p.open = true
	st := (*syscall.Stat_t)(pointer(a.B))
	if p.pseudo {
		*st = k.pseudoStatus(p)
	} else if k.files.disguise(st, p); p.name == "" && st.Nlink == 0 {
		k.files.impersonate(int(int32(a.A)), st)
	}
	return 0, nil
}

func (k *Kernel) callFstatat(a Args) (int, error) {
	f := k.files
	if fd := f.aliases.resolve(int(int32(a.A))); Simulated(fd) && a.D&atEmptyPath != 0 && (a.B == 0 || text(a.B) == "") {
		return k.callFstat(Args{A: uintptr(fd), B: a.C})
	}
	p, err := f.at(a.A, a.B, a.D)
	if err != nil {
		return 0, err
	}
	if p.pseudo {
		give(a.C, k.pseudoStatus(p))
		return 0, nil
	}
	if _, err := p.call(sysFstatat, a.C, p.flags(a.D), 0); err == syscall.ENOENT {
		return k.statOwn(p.name, a.C)
	} else if err != nil {
		return 0, err
	}
	f.disguise((*syscall.Stat_t)(pointer(a.C)), p)
	if p.name == "/etc/resolv.conf" || p.name == "/etc/nsswitch.conf" {
		// Package net reads them again if they are old, and a container has new ones.
		(*syscall.Stat_t)(pointer(a.C)).Mtim = syscall.Timespec{}
	}
	return 0, nil
}

// statOwn is stat for a file that the host lacks. Those of [Kernel.own] are there on every host.
func (k *Kernel) statOwn(name string, status uintptr) (int, error) {
	text := k.own(name)
	if text == "" {
		return 0, syscall.ENOENT
	}
	fd, err := memfd(name, text)
	if err != nil {
		return 0, err
	}
	defer closeRaw(fd)
	if _, err := k.callFstatFile(Args{Trap: syscall.SYS_FSTAT, A: uintptr(fd), B: status}); err != nil {
		return 0, err
	}
	// It is as old as a host's file usually is, for that decides whether package net reads it again.
	(*syscall.Stat_t)(pointer(status)).Mtim = syscall.Timespec{}
	return 0, nil
}

// statx is struct statx of Linux.
type statx struct {
	mask, blksize   uint32
	_               uint64
	nlink, uid, gid uint32
	mode            uint16
	ino, size       uint64
	blocks, _       uint64
	atime, _        syscall.Timespec // the nanoseconds have 32 bits, and zeros after them
	ctime, mtime    syscall.Timespec
	rdev, dev       [2]uint32 // major, minor
	_               [14]uint64
}

// callStatx answers with the fields that stat has.
func (k *Kernel) callStatx(a Args) (int, error) {
	const basicStats, syncType = 0x7ff, 0x6000 // STATX_BASIC_STATS, AT_STATX_SYNC_TYPE
	if a.E == 0 {
		return 0, syscall.EFAULT
	}
	st := new(syscall.Stat_t)
	if _, err := k.callFstatat(Args{A: a.A, B: a.B, C: heapAddress(st), D: a.C &^ syncType}); err != nil {
		return 0, err
	}
	device := func(n uint64) [2]uint32 { return [2]uint32{uint32(n >> 8 & 0xfff), uint32(n&0xff | n>>12&0xfff00)} }
	*(*statx)(pointer(a.E)) = statx{
		mask: basicStats, blksize: uint32(st.Blksize), nlink: uint32(st.Nlink), uid: st.Uid, gid: st.Gid, mode: uint16(st.Mode),
		ino: st.Ino, size: uint64(st.Size), blocks: uint64(st.Blocks), atime: st.Atim, ctime: st.Ctim, mtime: st.Mtim,
		rdev: device(st.Rdev), dev: device(st.Dev),
	}
	return 0, nil
}

func (k *Kernel) callFaccessat(a Args) (int, error) {
	a.D = 0
	return k.callFaccessat2(a)
}

func (k *Kernel) callFaccessat2(a Args) (int, error) {
	p, err := k.files.at(a.A, a.B, a.D)
	if err != nil {
		return 0, err
	}
	if p.pseudo {
		return 0, k.accessPseudo(p, a.C)
	}
	return p.call(a.Trap, a.C, p.flags(a.D), 0)
}

func (k *Kernel) callReadlinkat(a Args) (int, error) {
	f := k.files
	if int32(a.D) <= 0 {
		return 0, syscall.EINVAL
	}
	p, err := place{dir: a.A}, error(nil) // without a name it is for a descriptor
	if a.B == 0 || text(a.B) != "" {
		p, err = f.named(a.A, a.B, unfollowed)
	}
	switch {
	case err != nil:
		return 0, err
	case p.pseudo && p.is(syscall.S_IFLNK):
		return copy(memory(a.C, a.D), k.pseudoText(p)), nil
	case p.pseudo, p.open && p.real == ownProgram && p.name == f.installed:
		return 0, syscall.EINVAL
	}
	if text := f.sealedLink(p.name); text != "" {
		return copy(memory(a.C, a.D), text), nil
	}
	n, err := p.call(a.Trap, address(&f.dir[0]), uintptr(len(f.dir)), 0)
	if err != nil {
		return 0, err
	}
	return copy(memory(a.C, a.D), f.tree.seen(string(f.dir[:n]))), nil
}

// looks is the handler of a call that begins with a name and changes no file.
func looks(end ending) handler {
	return func(k *Kernel, a Args) (int, error) {
		p, err := k.files.named(atCWD, a.A, end)
		if err != nil {
			return 0, err
		}
		return rawName(a.Trap, p.absolute(), a)
	}
}

func (k *Kernel) callGetcwd(a Args) (int, error) {
	name, err := k.files.cwd()
	if err != nil {
		return 0, err
	}
	if len(name) >= int(a.B) {
		return 0, syscall.ERANGE
	}
	return copy(memory(a.A, a.B), name+"\x00"), nil
}
