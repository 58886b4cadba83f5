//go:build linux

package kernel

import (
	"errors"
	"path"
	"slices"
	"strings"
	"syscall"
)

// A volume is a file system with a device number and a size. Its files are stored like all others of
// the machine, so restarts, power cuts and snapshots need not know of it.
type volume struct {
	dir        string // its mount point; "" for the root
	minor      int
	size, used int64 // bytes, in whole blocks
	counted    bool  // used includes the files that this process has not opened
}

const (
	diskMajor  = 254 // volumes look like those of the device mapper
	maxVolumes = 256 // so that a minor number fits into a byte

	rootSize = 100 << 30
	rootUsed = rootSize / 2 // by the files of the host
)

func (v *volume) device() uint64 { return diskMajor<<8 | uint64(v.minor) }
func (v *volume) name() string   { return "dm-" + decimal(v.minor) }
func (v *volume) number() string { return decimal(diskMajor) + ":" + decimal(v.minor) }

// within reports whether a clean name is dir or lies below it.
func within(name, dir string) bool {
	return strings.HasPrefix(name, dir) && (len(name) == len(dir) || name[len(dir)] == '/')
}

// volumeOf is the volume on which a file is.
func (f *files) volumeOf(name string) *volume {
	found := f.volumes[0]
	for _, v := range f.volumes[1:] {
		if len(v.dir) > len(found.dir) && within(name, v.dir) {
			found = v
		}
	}
	return found
}

// crosses reports whether the directories of two places are on different file systems.
func (f *files) crosses(from, to place) bool {
	return from.outside != to.outside || f.volumeOf(path.Dir(from.name)) != f.volumeOf(path.Dir(to.name))
}

// isMountPoint reports whether a place is the root of a further volume.
func (f *files) isMountPoint(p place) bool { return p.name != "" && f.volumeOf(p.name).dir == p.name }

// hasMountPoint reports whether a place is a mount point, or above one.
func (f *files) hasMountPoint(p place) bool {
	return slices.ContainsFunc(f.volumes[1:], func(v *volume) bool { return within(v.dir, p.name) })
}

// mount makes a directory the root of a volume, in which the host has no files.
func (f *files) mount(dir string, size int64) error {
	switch {
	case !path.IsAbs(dir):
		return errors.New("the name is not absolute")
	case len(f.volumes) == maxVolumes:
		return errors.New("too many volumes")
	}
	p, err := f.claimAll(path.Clean(dir))
	if err != nil {
		return err
	}
	if f.volumeOf(p.name).dir == p.name {
		return errors.New("it is a mount point already")
	}
	f.volumes = append(f.volumes, &volume{dir: p.name, minor: len(f.volumes), size: size &^ (blockSize - 1)})
	return f.tree.hide(p.name, true)
}

// claimAll makes a directory and those above it the machine's own. Those that it creates are durable.
func (f *files) claimAll(dir string) (place, error) {
	if dir != "/" {
		if _, err := f.claimAll(path.Dir(dir)); err != nil {
			return place{}, err
		}
	}
	p, err := f.walk(dir, followed)
	switch {
	case err != nil:
		return p, err
	case p.outside:
		return p, syscall.EROFS
	case p.mode != 0 && !p.is(syscall.S_IFDIR):
		return p, syscall.ENOTDIR
	}
	if err = f.claim(&p); err == nil && p.mode == 0 {
		err = mkdir(p.real, 0o755)
	}
	return p, err
}

// account lets a regular file of the machine, whose real status is st, take space on its volume.
// Of one that an earlier process has left, only the blocks with data count.
func (f *files) account(i *inode, st *syscall.Stat_t, name string) {
	if i.measure(st.Size); i.volume == nil {
		i.volume = f.volumeOf(name)
		i.charge(min(roundUp(st.Size), roundUp(st.Blocks*512)))
	}
}

// charge sets the space that a file takes.
func (i *inode) charge(size int64) {
	if i.volume != nil {
		i.volume.used += size - i.charged
		i.charged = size
	}
}

// free is the space that is left on a volume.
func (f *files) free(v *volume) int64 {
	if !v.counted && f.disk != nil {
		v.counted = true
		f.count(v, v.dir)
	}
	return max(0, v.size-v.used)
}

// fits reports whether a volume, which may be nil, has so many bytes left.
func (f *files) fits(v *volume, size int64) bool {
	const surely = 1 << 30 // on the root disk, without a look at all files after each restart
	return v == nil || v.minor == 0 && v.used+size <= rootUsed+surely || size <= f.free(v)
}

// count accounts for the files below a directory of a volume.
func (f *files) count(v *volume, dir string) {
	t, l := f.tree, new(listing)
	fd, err := open(t.place(dir), syscall.O_DIRECTORY, 0)
	if err != nil {
		return // the program cannot see these files either
	}
	err = l.read(fd)
	if closeRaw(fd); err != nil {
		return
	}
	for _, e := range l.entries {
		base := entryName(e)
		name := dir + "/" + base
		if base == "." || base == ".." || f.volumeOf(name) != v {
			continue
		}
		switch t.lstat(t.place(name)) & syscall.S_IFMT {
		case syscall.S_IFDIR:
			f.count(v, name)
		case syscall.S_IFREG:
			f.account(f.inode(&t.stat), &t.stat, name)
		}
	}
}

// The magic numbers of statfs(2).
const (
	ext4Magic    = 0xef53
	procMagic    = 0x9fa0
	sysfsMagic   = 0x62656572
	cgroup2Magic = 0x63677270
)

// callStatfs is statfs and fstatfs.
func (k *Kernel) callStatfs(a Args) (int, error) {
	f := k.files
	p, err := place{}, error(nil)
	if a.Trap == syscall.SYS_FSTATFS {
		p, err = f.descriptor(int(int32(a.A)))
	} else if p, err = f.named(atCWD, a.A, followed); err == nil && !p.pseudo {
		_, err = p.call(sysFstatat, f.statAddress(), 0, 0)
	}
	if err != nil {
		return 0, err
	}
	if a.B == 0 {
		return 0, syscall.EFAULT
	}
	const valid, relatime = 0x20, 0x1000 // ST_VALID, ST_RELATIME
	st := syscall.Statfs_t{Bsize: blockSize, Frsize: blockSize, Namelen: 255, Flags: valid | relatime}
	if m := pseudoMountOf(p.name); m != nil {
		st.Type = m.magic
	} else {
		v := f.volumeOf(p.name)
		st.Type, st.Fsid.X__val[0] = ext4Magic, int32(v.device())
		st.Blocks, st.Files, st.Ffree = uint64(v.size/blockSize), 1<<24, 1<<23
		if f.disk.suffers(DiskFull) == nil {
			st.Bfree = uint64(f.free(v) / blockSize)
			st.Bavail = st.Bfree
		}
	}
	give(a.B, st)
	return 0, nil
}
