//go:build linux

package kernel

import (
	"runtime"
	"strings"
	"syscall"
)

// Real files, for the kernel itself.

func ignore(known, err error) error {
	if err == known {
		return nil
	}
	return err
}

func mkdir(name string, mode uint32) error {
	_, err := rawPath(syscall.SYS_MKDIRAT, name, uintptr(mode), 0, 0)
	return err
}

func readlink(name string) string {
	b := make([]byte, pathMax)
	n, err := rawPath(syscall.SYS_READLINKAT, name, address(&b[0]), uintptr(len(b)), 0)
	if err != nil {
		return ""
	}
	return string(b[:n])
}

func symlink(target string, dir uintptr, name string) (int, error) {
	p, q := cstring(target), cstring(name)
	n, err := raw(Args{Trap: syscall.SYS_SYMLINKAT, A: address(&p[0]), B: dir, C: address(&q[0])})
	runtime.KeepAlive(p)
	runtime.KeepAlive(q)
	return n, err
}

// link gives a file, or a symbolic link itself, another name.
func link(name, other string) error {
	_, err := rawTwo(Args{Trap: syscall.SYS_LINKAT, A: atCWD, C: atCWD}, name, other)
	return err
}

func rename(from, to string) error {
	_, err := rawTwo(Args{Trap: syscall.SYS_RENAMEAT, A: atCWD, C: atCWD}, from, to)
	return err
}

const (
	removeDir = 0x200    // AT_REMOVEDIR
	pathOnly  = 0x200000 // O_PATH
)

func remove(name string, flags uintptr) error {
	_, err := rawPath(syscall.SYS_UNLINKAT, name, flags, 0, 0)
	return err
}

func removeAll(name string) {
	if fd, err := open(name, syscall.O_DIRECTORY|syscall.O_NOFOLLOW, 0); err == nil {
		raw(Args{Trap: syscall.SYS_FCHMOD, A: uintptr(fd), B: 0o700}) // if it is read-only
		l := new(listing)
		err = l.read(fd)
		closeRaw(fd)
		for _, e := range l.entries {
			if n := entryName(e); err == nil && n != "." && n != ".." {
				removeAll(name + "/" + n)
			}
		}
		remove(name, removeDir)
		return
	}
	remove(name, 0)
}

func open(name string, flags uintptr, mode uint32) (int, error) {
	return rawPath(syscall.SYS_OPENAT, name, flags|syscall.O_CLOEXEC, uintptr(mode), 0)
}

func closeRaw(fd int) { raw(Args{Trap: syscall.SYS_CLOSE, A: uintptr(fd)}) }

func copyFile(from, to string, mode uint32) error {
	in, err := open(from, syscall.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer closeRaw(in)
	out, err := open(to, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_EXCL, mode&0o777)
	if err != nil {
		return err
	}
	defer closeRaw(out)
	for n := 1; n > 0 && err == nil; {
		n, err = raw(Args{Trap: syscall.SYS_SENDFILE, A: uintptr(out), B: uintptr(in), D: 1 << 30})
	}
	return err
}

func writeFile(name, text string) error {
	fd, err := open(name, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer closeRaw(fd)
	return writeAt(fd, []byte(text), 0)
}

// readFile is what a short file says, or nothing.
func readFile(name string) string {
	fd, err := open(name, syscall.O_RDONLY, 0)
	if err != nil {
		return ""
	}
	defer closeRaw(fd)
	all := strings.Builder{}
	for at := int64(0); ; {
		b := make([]byte, 4096)
		n := readAt(fd, b, at)
		if n == 0 {
			return all.String()
		}
		all.Write(b[:n])
		at += int64(n)
	}
}

// readAt reads what is there, up to the end of the file.
func readAt(fd int, b []byte, at int64) int {
	for n := 0; n < len(b); {
		c, err := raw(Args{Trap: syscall.SYS_PREAD64, A: uintptr(fd), B: address(&b[n]), C: uintptr(len(b) - n), D: uintptr(at) + uintptr(n)})
		if err != nil || c == 0 {
			return n
		}
		n += c
	}
	return len(b)
}

func writeAt(fd int, b []byte, at int64) error {
	for len(b) > 0 {
		n, err := raw(Args{Trap: syscall.SYS_PWRITE64, A: uintptr(fd), B: address(&b[0]), C: uintptr(len(b)), D: uintptr(at)})
		if err != nil {
			return err
		}
		b, at = b[n:], at+int64(n)
	}
	return nil
}

func length(fd int) int64 {
	st := new(syscall.Stat_t)
	orPanic(raw(Args{Trap: syscall.SYS_FSTAT, A: uintptr(fd), B: heapAddress(st)}))
	return st.Size
}

const seekStart, seekCurrent, seekData, seekHole = 0, 1, 3, 4

func seek(fd int, offset int64, whence uintptr) (int64, error) {
	at, err := raw(Args{Trap: syscall.SYS_LSEEK, A: uintptr(fd), B: uintptr(offset), C: whence})
	return int64(at), err
}

func resize(fd int, size int64) error {
	_, err := raw(Args{Trap: syscall.SYS_FTRUNCATE, A: uintptr(fd), B: uintptr(size)})
	return err
}

func decimal(n int) string {
	if n < 10 {
		return string(rune('0' + n))
	}
	return decimal(n/10) + string(rune('0'+n%10))
}
