//go:build linux

package kernel

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unsafe"
)

func trapOf(name string) uintptr {
	trap, _ := callNumber(name)
	return trap
}

// int64s are numbers as a call takes them.
func int64s(v ...int64) (b []byte) {
	for _, n := range v {
		b = binary.LittleEndian.AppendUint64(b, uint64(n))
	}
	return b
}

func timespecs(atime, mtime int64) []byte { return int64s(atime, 0, mtime, 0) }

func digest(b []byte) string { return fmt.Sprintf("%d:%08x", len(b), crc32.ChecksumIEEE(b)) }

func pipeOf(t *testing.T, k *Kernel) (r, w int) {
	b := make([]byte, 8)
	must[int](t)(call(k, syscall.SYS_PIPE2, b, syscall.O_NONBLOCK))
	return int(binary.LittleEndian.Uint32(b)), int(binary.LittleEndian.Uint32(b[4:]))
}

func mapFile(t *testing.T, k *Kernel, fd, size, prot int) []byte {
	at := must[int](t)(call(k, syscall.SYS_MMAP, 0, size, syscall.PROT_READ|prot, syscall.MAP_SHARED, fd, 0))
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), size)
}

// one draws and notes one of some values.
func one[T any](s *fileStep, values ...T) T {
	v := values[s.r.IntN(len(values))]
	s.note(v)
	return v
}

func (s *fileStep) slot() int { return one(s, 0, 1, 2, 3, 4) }
func (s *fileStep) fd() int   { return s.fds[s.slot()] }
func (s *fileStep) size() int { return one(s, 0, 1, 7, 700, 5000) }

// path is an absolute name. None leads out of the directory, also through the links that are made.
func (s *fileStep) path() string {
	return s.dir + "/" + one(s, "a", "a", "a", "b", "b", "b", "c", "c", "old", "old/a", "old/b", "old/b", "b/a", "c/b",
		"a/", "b/", "old/", "b/.", "./c", "old//a")
}

// at is a directory and a name.
func (s *fileStep) at() (int, string) {
	if s.r.IntN(5) == 0 {
		return s.fd(), one(s, "a", "b")
	}
	return cwd, s.path()
}

// lookAt is at for a call that changes nothing, and so may use "..".
func (s *fileStep) lookAt() (int, string) {
	if s.r.IntN(4) == 0 {
		return cwd, s.dir + "/" + one(s, "old/..", "old/../a", "old/../b", "old/../old/b")
	}
	return s.at()
}

func (s *fileStep) do(name string, args ...any) (n int) {
	n, s.err = call(s.k, trapOf(name), args...)
	return n
}

// put closes what a slot has, and gives it a new descriptor.
func (s *fileStep) put(slot, fd int) {
	call(s.k, syscall.SYS_CLOSE, s.fds[slot])
	s.fds[slot] = fd
}

// data is bytes to write, and one more.
func (s *fileStep) data(n int) []byte { return slices.Repeat([]byte{byte('a' + s.r.IntN(26))}, n+1) }

// offset is the argument for an offset that a call updates, or none.
func (s *fileStep) offset() any {
	if at := one[int64](s, -1, -1, 0, 3); at >= 0 {
		b := int64s(at)
		s.note(b) // is printed after the call
		return b
	}
	return 0
}

// status notes what two file systems agree on.
func (s *fileStep) status(st *syscall.Stat_t) {
	if s.err != nil {
		return
	}
	if s.note(fmt.Sprintf("%o", st.Mode)); kindOf(st) == syscall.S_IFIFO {
		return
	}
	if s.note(min(st.Mtim.Sec, 9999)); kindOf(st) == syscall.S_IFREG {
		s.note(st.Size, st.Nlink)
	}
}

// kind is the type of file that a descriptor refers to, or 0.
func (s *fileStep) kind(fd int) uint32 {
	st := new(syscall.Stat_t)
	call(s.k, syscall.SYS_FSTAT, fd, st)
	return kindOf(st)
}

// file is fd, but closed instead of a pipe, which has no attributes to change.
func (s *fileStep) file() int {
	if fd := s.fd(); s.kind(fd) != syscall.S_IFIFO {
		return fd
	}
	return -1
}

func (s *fileStep) open(flags int) {
	dir, name := s.at()
	st := new(syscall.Stat_t)
	call(s.k, sysFstatat, dir, name, st, 0)
	slot := s.slot()
	if kindOf(st) == syscall.S_IFIFO { // TestFIFO has these: they cause no events here
		s.err = syscall.ECANCELED
	} else if fd := s.do("openat", dir, name, flags, 0o644); s.err == nil {
		s.put(slot, fd)
	}
}

// fileCalls are what the sequences are made of.
var fileCalls = []struct {
	name string
	do   func(s *fileStep)
}{
	{"create", func(s *fileStep) {
		s.open(syscall.O_CREAT | one(s, syscall.O_RDWR, syscall.O_RDWR, syscall.O_WRONLY) |
			one(s, 0, 0, syscall.O_EXCL, syscall.O_TRUNC, syscall.O_APPEND, syscall.O_NOFOLLOW))
	}},
	{"open", func(s *fileStep) { s.open(syscall.O_RDWR) }},
	{"open for reading", func(s *fileStep) { s.open(one(s, 0, 0, syscall.O_DIRECTORY, syscall.O_NOFOLLOW, pathOnly)) }},
	{"close", func(s *fileStep) { s.put(s.slot(), -1) }},
	{"pipe", func(s *fileStep) {
		b := make([]byte, 8)
		if r, w := s.slot(), s.slot(); s.r.IntN(2) == 0 && s.do("pipe2", b, syscall.O_NONBLOCK) == 0 {
			s.put(r, int(binary.LittleEndian.Uint32(b)))
			s.put(w, int(binary.LittleEndian.Uint32(b[4:])))
		}
	}},
	{"dup", func(s *fileStep) {
		if slot, fd := s.slot(), s.do("dup", s.fd()); s.err == nil {
			s.put(slot, fd)
		}
	}},
	{"dup3", func(s *fileStep) { s.do("dup3", s.fd(), s.fd(), one(s, 0, syscall.O_CLOEXEC)) }},
	{"get flags", func(s *fileStep) {
		s.note(s.do("fcntl", s.fd(), syscall.F_GETFL) & (syscall.O_ACCMODE | syscall.O_NONBLOCK))
	}},
	{"set flags", func(s *fileStep) { s.do("fcntl", s.file(), syscall.F_SETFL, one(s, 0, syscall.O_APPEND)) }},
	{"write", func(s *fileStep) { n := s.size(); s.note(s.do("write", s.fd(), s.data(n), n)) }},
	{"pwrite", func(s *fileStep) { n := s.size(); s.note(s.do("pwrite64", s.fd(), s.data(n), n, s.size())) }},
	{"read", func(s *fileStep) { n := s.size(); b := s.data(n); s.note(digest(b[:s.do("read", s.fd(), b, n)])) }},
	{"pread", func(s *fileStep) {
		b := make([]byte, 6000)
		s.note(digest(b[:s.do("pread64", s.fd(), b, len(b), s.size())]))
	}},
	{"lseek", func(s *fileStep) {
		if fd := s.fd(); s.kind(fd) != syscall.S_IFDIR {
			s.note(s.do("lseek", fd, one(s, 0, 2, -1), one(s, 0, 1, 2)))
		}
	}},
	{"ftruncate", func(s *fileStep) { s.do("ftruncate", s.fd(), one(s, -1, 0, 2, 9000)) }},
	{"truncate", func(s *fileStep) { s.do("truncate", s.path(), one(s, -1, 1, 3, 8000)) }},
	{"fallocate", func(s *fileStep) {
		s.do("fallocate", s.file(), one(s, 0, keepSize, keepSize|punchHole), s.size(), s.size())
	}},
	{"fsync", func(s *fileStep) { s.do("fsync", s.fd()) }},
	{"sendfile", func(s *fileStep) {
		if to, from := s.fd(), s.file(); s.kind(from) != syscall.S_IFDIR && !s.same(from, to) {
			s.note(s.do("sendfile", to, from, s.offset(), one(s, 1, 700)))
			s.drain()
		}
	}},
	{"copy_file_range", func(s *fileStep) {
		s.note(s.do("copy_file_range", s.fd(), s.offset(), s.fd(), s.offset(), one(s, 1, 700), 0))
	}},
	{"splice", func(s *fileStep) {
		if from, to := s.fd(), s.fd(); s.kind(from) != syscall.S_IFDIR {
			s.note(s.do("splice", from, 0, to, 0, one(s, 1, 700), 0))
			s.drain()
		}
	}},
	{"mkdir", func(s *fileStep) { dir, name := s.at(); s.do("mkdirat", dir, name, 0o755) }},
	{"mkfifo", func(s *fileStep) { s.do("mknodat", cwd, s.dir+"/"+one(s, "c", "old/a"), syscall.S_IFIFO|0o644, 0) }},
	{"unlink", func(s *fileStep) { dir, name := s.at(); s.do("unlinkat", dir, name, 0) }},
	{"rmdir", func(s *fileStep) { dir, name := s.at(); s.do("unlinkat", dir, name, removeDir) }},
	{"rename", func(s *fileStep) {
		dir, name := s.at()
		to := s.path()
		s.do("renameat2", dir, name, cwd, to, one(s, 0, 0, 0, renameNoReplace, renameExchange))
		if (s.err == syscall.ENOTEMPTY || s.err == syscall.EINVAL) && (strings.HasSuffix(name, "/") || strings.HasSuffix(to, "/")) {
			s.err = syscall.ENOTDIR // which of two errors comes first depends on the release of Linux
		}
	}},
	{"link", func(s *fileStep) {
		dir, name := s.at()
		s.do("linkat", dir, name, cwd, s.path(), one(s, 0, atSymlinkFollow))
	}},
	{"symlink", func(s *fileStep) {
		s.do("symlinkat", one(s, "a", "b", "old", "old/", "c/a", s.dir+"/b"), cwd, s.path())
	}},
	{"readlink", func(s *fileStep) {
		dir, name := s.lookAt()
		b := make([]byte, 500)
		s.note(string(b[:s.do("readlinkat", dir, name, b, len(b))]))
	}},
	{"access", func(s *fileStep) { dir, name := s.lookAt(); s.do("faccessat", dir, name, one(s, 0, 1)) }},
	{"stat", func(s *fileStep) {
		dir, name := s.lookAt()
		st := new(syscall.Stat_t)
		s.do("newfstatat", dir, name, st, one(s, 0, atSymlinkNofollow))
		s.status(st)
	}},
	{"statx", func(s *fileStep) {
		dir, name := s.lookAt()
		b := make([]byte, unsafe.Sizeof(statx{}))
		s.do("statx", dir, name, one(s, 0, atSymlinkNofollow), 0x7ff, b)
		x := (*statx)(unsafe.Pointer(&b[0]))
		s.status(&syscall.Stat_t{Mode: uint32(x.mode), Size: int64(x.size), Mtim: x.mtime})
	}},
	{"fstat", func(s *fileStep) { st := new(syscall.Stat_t); s.do("fstat", s.fd(), st); s.status(st) }},
	{"same file", func(s *fileStep) {
		open, named := new(syscall.Stat_t), new(syscall.Stat_t)
		call(s.k, syscall.SYS_FSTAT, s.file(), open)
		s.do("newfstatat", cwd, s.path(), named, 0)
		s.note(identify(open) == identify(named))
	}},
	{"chmod", func(s *fileStep) { dir, name := s.at(); s.do("fchmodat", dir, name, one(s, 0o700, 0o750)) }},
	{"fchmod", func(s *fileStep) { s.do("fchmod", s.file(), one(s, 0o700, 0o750)) }},
	{"utimes", func(s *fileStep) {
		dir, name := s.at()
		s.do("utimensat", dir, name, int64s(1, one[int64](s, 0, utimeOmit), 600, one[int64](s, 0, 0, utimeOmit, utimeNow)), one(s, 0, atSymlinkNofollow))
	}},
	{"setxattr", func(s *fileStep) { s.do(one(s, "setxattr", "lsetxattr"), s.path(), "user.x", s.data(3), 3, 0) }},
	{"fsetxattr", func(s *fileStep) { s.do("fsetxattr", s.file(), "user.x", s.data(3), 3, 0) }},
	{"getxattr", func(s *fileStep) {
		b := make([]byte, 8)
		s.note(string(b[:s.do("getxattr", s.path(), "user.x", b, len(b))]))
	}},
	{"removexattr", func(s *fileStep) { s.do("removexattr", s.path(), "user.x") }},
	{"flock", func(s *fileStep) {
		s.do("flock", s.file(), syscall.LOCK_NB|one(s, syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN))
	}},
	{"list", func(s *fileStep) {
		fd, b, names := s.fd(), make([]byte, 4096), []string(nil)
		if s.kind(fd) == syscall.S_IFDIR {
			s.do("lseek", fd, 0, 0)
		}
		for n := 1; n > 0; {
			n = s.do("getdents64", fd, b, len(b))
			for e := b[:n]; len(e) > 0; e = e[e[16]:] {
				names = append(names, fmt.Sprint(entryName(e), ":", e[18]))
			}
		}
		slices.Sort(names)
		s.note(strings.Join(names, ","))
	}},
	{"watch", func(s *fileStep) {
		s.note(s.do("inotify_add_watch", s.inotify, s.path(), one(s, syscall.IN_ALL_EVENTS, syscall.IN_ALL_EVENTS, syscall.IN_MODIFY|syscall.IN_CREATE)|
			one(s, 0, 0, syscall.IN_DONT_FOLLOW, syscall.IN_ONLYDIR, syscall.IN_MASK_ADD, syscall.IN_ONESHOT)))
	}},
	{"unwatch", func(s *fileStep) { s.do("inotify_rm_watch", s.inotify, one(s, 2, 5, 9)) }},
}

// drain reads all pipes, before the file changes that their data has come from.
func (s *fileStep) drain() {
	b := make([]byte, pipeSize)
	for _, fd := range s.fds {
		if s.kind(fd) == syscall.S_IFIFO {
			n, _ := call(s.k, syscall.SYS_READ, fd, b, len(b)) // it may be empty, or the end for writing
			s.note(digest(b[:n]))
		}
	}
}

// same reports whether two descriptors refer to one file.
func (s *fileStep) same(a, b int) bool {
	x, y := new(syscall.Stat_t), new(syscall.Stat_t)
	call(s.k, syscall.SYS_FSTAT, a, x)
	call(s.k, syscall.SYS_FSTAT, b, y)
	return identify(x) == identify(y)
}
