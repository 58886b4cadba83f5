//go:build linux

package kernel

import (
	"encoding/binary"
	"path"
	"slices"
	"strings"
	"syscall"
)

// An inotify reports what the program itself does to files. The lock of the network protects it.
type inotify struct {
	s       *socket
	watches []watch
	last    int32 // number of a watch
	queue   []fileEvent
	closed  bool
}

type watch struct {
	number int32
	inode  *inode
	mask   uint32
}

type fileEvent struct {
	watch        int32
	mask, cookie uint32
	name         string
}

const (
	maxQueuedEvents = 16384      // /proc/sys/fs/inotify/max_queued_events
	inMaskCreate    = 0x10000000 // IN_MASK_CREATE
)

// size is that of struct inotify_event with the name, which is padded to the size of the struct.
func (e fileEvent) size() int {
	const header = syscall.SizeofInotifyEvent
	if e.name == "" {
		return header
	}
	return header + (len(e.name)+header)/header*header
}

func (k *Kernel) callInotifyInit1(a Args) (int, error) {
	if uint32(a.A)&^(syscall.IN_CLOEXEC|syscall.IN_NONBLOCK) != 0 {
		return 0, syscall.EINVAL
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	in, fd := new(inotify), 0
	in.s, fd = k.addDevice(in, a.A)
	k.files.watchers = append(k.files.watchers, in)
	return fd, nil
}

// inotifyAt is what a descriptor of either kind refers to, if that is an inotify.
func (k *Kernel) inotifyAt(fd int) (*inotify, error) {
	var err error
	if Simulated(fd) {
		_, err = k.Nonblock(fd)
	} else {
		_, err = k.files.fstat(fd)
	}
	in, ok := k.deviceAt(fd).(*inotify)
	if err == nil && !ok {
		err = syscall.EINVAL
	}
	return in, err
}

func (k *Kernel) callInotifyAddWatch(a Args) (int, error) {
	f, mask, end := k.files, uint32(a.C), followed
	in, err := k.inotifyAt(int(int32(a.A)))
	if err != nil {
		return 0, err
	}
	if mask == 0 || mask&syscall.IN_MASK_ADD != 0 && mask&inMaskCreate != 0 {
		return 0, syscall.EINVAL
	}
	if mask&syscall.IN_DONT_FOLLOW != 0 {
		end = unfollowed
	}
	p, err := f.named(atCWD, a.B, end)
	if err != nil {
		return 0, err
	}
	if _, err := p.call(sysFstatat, f.statAddress(), p.flags(atSymlinkNofollow), 0); err != nil {
		return 0, err
	}
	if mask&syscall.IN_ONLYDIR != 0 && kindOf(&f.stat) != syscall.S_IFDIR {
		return 0, syscall.ENOTDIR
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	return in.add(f.inode(&f.stat), mask)
}

func (in *inotify) add(i *inode, mask uint32) (int, error) {
	n := slices.IndexFunc(in.watches, func(w watch) bool { return w.inode == i })
	switch {
	case n < 0:
		in.last++
		in.watches = append(in.watches, watch{in.last, i, mask})
		return int(in.last), nil
	case mask&inMaskCreate != 0:
		return 0, syscall.EEXIST
	case mask&syscall.IN_MASK_ADD != 0:
		mask |= in.watches[n].mask
	}
	in.watches[n].mask = mask
	return int(in.watches[n].number), nil
}

func (k *Kernel) callInotifyRmWatch(a Args) (int, error) {
	in, err := k.inotifyAt(int(int32(a.A)))
	if err != nil {
		return 0, err
	}
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	n := slices.IndexFunc(in.watches, func(w watch) bool { return w.number == int32(a.B) })
	if n < 0 {
		return 0, syscall.EINVAL
	}
	in.remove(n)
	return 0, nil
}

func (in *inotify) remove(n int) {
	in.push(fileEvent{watch: in.watches[n].number, mask: syscall.IN_IGNORED})
	in.watches = slices.Delete(in.watches, n, n+1)
}

// push queues an event, unless it repeats the last one.
func (in *inotify) push(e fileEvent) {
	if len(in.queue) >= maxQueuedEvents {
		e = fileEvent{watch: -1, mask: syscall.IN_Q_OVERFLOW}
	}
	if n := len(in.queue); n > 0 {
		if last := in.queue[n-1]; last.watch == e.watch && last.mask == e.mask && last.name == e.name {
			return
		}
	}
	in.queue = append(in.queue, e)
	in.s.wake(Read, in.s.k.net.now())
}

func (in *inotify) read(b []byte) (n int, err error) {
	if len(in.queue) == 0 {
		return 0, syscall.EAGAIN
	}
	for ; len(in.queue) > 0 && n+in.queue[0].size() <= len(b); in.queue = in.queue[1:] {
		e := in.queue[0]
		out := b[n : n+e.size()]
		clear(out)
		for i, v := range [...]uint32{uint32(e.watch), e.mask, e.cookie, uint32(len(out) - syscall.SizeofInotifyEvent)} {
			binary.LittleEndian.PutUint32(out[4*i:], v)
		}
		copy(out[syscall.SizeofInotifyEvent:], e.name)
		n += len(out)
	}
	if n == 0 {
		return 0, syscall.EINVAL
	}
	return n, nil
}

func (in *inotify) write([]byte) (int, error) { return 0, syscall.EBADF }

func (in *inotify) ready(m Mode, _ instant) (bool, instant) {
	return m == Write || len(in.queue) > 0, 0
}

func (in *inotify) events(instant) int16 { return int16(bitIf(len(in.queue) > 0, pollIn)) }

func (in *inotify) close(instant) { in.closed, in.watches, in.queue = true, nil, nil }

func (in *inotify) buffered() (n int) {
	for _, e := range in.queue {
		n += e.size()
	}
	return n
}

func (in *inotify) fcntl(cmd, _ int) (int, error) {
	if cmd != syscall.F_GETFL {
		return 0, syscall.EINVAL
	}
	return syscall.O_RDONLY, nil
}

// watching reports whether any file is watched.
func (f *files) watching() bool {
	if len(f.watchers) == 0 {
		return false
	}
	f.kernel.net.mu.Lock()
	defer f.kernel.net.mu.Unlock()
	return slices.ContainsFunc(f.watchers, func(in *inotify) bool { return len(in.watches) > 0 })
}

func directoryBit(mode uint32) uint32 {
	return uint32(bitIf(mode&syscall.S_IFMT == syscall.S_IFDIR, syscall.IN_ISDIR))
}

// eachWatch calls do for each watch of an inode. That reports whether the watch ends.
func (f *files) eachWatch(i *inode, do func(in *inotify, w watch) (ends bool)) {
	if len(f.watchers) == 0 || i == nil {
		return
	}
	f.kernel.net.mu.Lock()
	defer f.kernel.net.mu.Unlock()
	f.watchers = slices.DeleteFunc(f.watchers, func(in *inotify) bool { return in.closed })
	for _, in := range f.watchers {
		n := slices.IndexFunc(in.watches, func(w watch) bool { return w.inode == i })
		if n >= 0 && do(in, in.watches[n]) {
			in.remove(n)
		}
	}
}

// post reports an event to the watches of one inode. Name is that of an entry, if it is about one.
func (f *files) post(i *inode, mask, cookie uint32, name string) {
	f.postUnless(0, i, fileEvent{mask: mask, cookie: cookie, name: name})
}

// postUnless leaves out the watches that have a flag.
func (f *files) postUnless(flag uint32, i *inode, e fileEvent) {
	f.eachWatch(i, func(in *inotify, w watch) bool {
		if w.mask&e.mask&syscall.IN_ALL_EVENTS == 0 || w.mask&flag != 0 {
			return false
		}
		e.watch = w.number
		in.push(e)
		return w.mask&syscall.IN_ONESHOT != 0
	})
}

// unwatch ends the watches of a file that is gone.
func (f *files) unwatch(i *inode) {
	f.post(i, syscall.IN_DELETE_SELF, 0, "")
	f.eachWatch(i, func(*inotify, watch) bool { return true })
}

// notify reports an event of the file at a place, to its directory and to itself.
func (f *files) notify(p place, mask uint32) {
	if len(f.watchers) == 0 {
		return
	}
	i, unless := f.inodeAt(p), uint32(0)
	mask |= directoryBit(f.stat.Mode)
	if p.open {
		name, unlinked := strings.CutSuffix(f.tree.seen(readlink(p.real)), deleted)
		if p = (place{name: name, dots: "."}); unlinked {
			unless = syscall.IN_EXCL_UNLINK
		}
	}
	if in, err := f.parent(p); err == nil && path.IsAbs(or(p.name, "/")) {
		f.postUnless(unless, f.inodeAt(in), fileEvent{mask: mask, name: path.Base(or(p.name, p.real))})
	}
	f.postUnless(unless, i, fileEvent{mask: mask})
}

// notifyOpen is notify for an open file.
func (f *files) notifyOpen(fd int, mask uint32) {
	if len(f.watchers) > 0 && f.open[fd] != nil && f.open[fd].flags&pathOnly == 0 {
		f.notify(place{real: procFD(fd), open: true}, mask)
	}
}
