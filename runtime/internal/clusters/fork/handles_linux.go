//go:build go1.27

package fork

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A handle is an abi.Handle with its name.
type handle struct {
	abi.Handle
	name string
}

// A process is that of a machine, and what its forks have to take again.
type process struct {
	machine, pid   int
	handles, locks []handle // the locks come last, as closing any descriptor of a file ends those of POSIX
}

func (p *process) proc(name string) string { return "/proc/" + strconv.Itoa(p.pid) + "/" + name }

const (
	deleted = " (deleted)" // what procfs appends to the name of a removed file

	oPath    = 0x200000
	oTmpfile = 0x400000
)

// inside reports whether procfs names a file of the run.
func (s *Snapshot) inside(name string) bool {
	return strings.HasPrefix(name, s.resolved) && (len(name) == len(s.resolved) || name[len(s.resolved)] == '/')
}

// seen returns the name by which a machine knows a file, for messages.
func (s *Snapshot) seen(name string) string {
	if parts := strings.SplitN(name, "/files/", 2); s.inside(name) && len(parts) == 2 {
		return "/" + parts[1]
	}
	return name
}

// nameOf returns the name of the copy of an inode, if there is one.
func (s *Snapshot) nameOf(inode uint64) (string, bool) {
	i, ok := s.tree.first[inode]
	return s.dir + s.tree.entries[i].name, ok
}

// readDescriptors notes the open files of a process, and its locks on them.
func (s *Snapshot) readDescriptors(p *process) error {
	numbers, err := list(p.proc("fd"))
	for i := 0; i < len(numbers) && err == nil; i++ {
		err = s.readDescriptor(p, numbers[i])
	}
	return err
}

func (s *Snapshot) readDescriptor(p *process, number string) error {
	link, own := p.proc("fd/"+number), "/proc/self/fd/"+number
	file, err := os.Readlink(link)
	if err != nil || !strings.HasPrefix(file, "/") || strings.HasPrefix(file, "/proc/") {
		return err // the poller, which a fork replaces, or what is not simulated anyway
	}
	fd, _ := strconv.Atoi(number)
	e := entry{removed: true, machine: p.machine, fd: fd}
	if err := syscall.Stat(link, &e.stat); err != nil {
		return pathError("stat", link, err)
	}
	inside := s.inside(file)
	if !inside && (!e.is(syscall.S_IFREG) && !e.is(syscall.S_IFDIR) || inherited(fd, &e.stat)) {
		return nil
	}
	info, err := readFile(p.proc("fdinfo/" + number))
	if err != nil {
		return err
	}
	h, locks, err := parseFDInfo(info, int32(fd))
	switch {
	case err != nil:
		return err
	case h.Flags&oTmpfile != 0:
		return errors.New("has a file that was opened with O_TMPFILE")
	case inside && e.is(syscall.S_IFIFO) && h.Flags&oPath == 0:
		return fmt.Errorf("has the FIFO %s open", s.seen(file))
	case inside:
		if _, named := s.nameOf(e.stat.Ino); !named {
			e.name = "/removed-" + strconv.Itoa(len(s.tree.entries))
			err = s.tree.add(e, link)
		}
		h.name, _ = s.nameOf(e.stat.Ino)
	case len(locks) > 0 || h.Flags&syscall.O_ACCMODE != syscall.O_RDONLY && !strings.HasPrefix(file, "/memfd:ijongo:"):
		return fmt.Errorf("has %s locked or open for writing, which is on no simulated disk", file)
	default: // the same file, with an offset of its own
		h.name, h.Flags = own, h.Flags&^syscall.O_NOFOLLOW
	}
	p.handles, p.locks = append(p.handles, h), append(p.locks, locks...)
	return err
}

// inherited reports whether this process has the same file under the same descriptor.
func inherited(fd int, theirs *syscall.Stat_t) bool {
	var ours syscall.Stat_t
	return syscall.Fstat(fd, &ours) == nil && ours.Dev == theirs.Dev && ours.Ino == theirs.Ino
}

// parseFDInfo reads a file of /proc/PID/fdinfo.
func parseFDInfo(text string, fd int32) (h handle, locks []handle, err error) {
	h.Kind, h.FD = abi.HandleDescriptor, fd
	for line := range strings.SplitSeq(text, "\n") {
		switch f := strings.Fields(line); {
		case len(f) == 2 && f[0] == "pos:":
			h.Offset, err = strconv.ParseInt(f[1], 10, 64)
		case len(f) == 2 && f[0] == "flags:":
			var flags uint64
			flags, err = strconv.ParseUint(f[1], 8, 32)
			h.Flags = uint32(flags)
		case len(f) > 0 && f[0] == "lock:":
			var l handle
			l, err = parseLock(f, fd)
			locks = append(locks, l)
		}
		if err != nil {
			return h, nil, fmt.Errorf("fdinfo: %q: %w", line, err)
		}
	}
	return h, locks, nil
}

var lockKinds = map[string]struct{ kind, read, write uint32 }{
	"FLOCK":  {abi.HandleFlock, syscall.LOCK_SH, syscall.LOCK_EX},
	"POSIX":  {abi.HandleLock, syscall.F_RDLCK, syscall.F_WRLCK},
	"OFDLCK": {abi.HandleOFDLock, syscall.F_RDLCK, syscall.F_WRLCK},
}

// parseLock reads the fields of a line such as
//
//	lock: 1: POSIX ADVISORY WRITE 4711 00:1a:5 0 EOF
func parseLock(f []string, fd int32) (l handle, err error) {
	if len(f) != 9 || lockKinds[f[2]].kind == 0 {
		return l, errors.New("unknown kind of lock")
	}
	k := lockKinds[f[2]]
	if l.Kind, l.FD, l.Flags = k.kind, fd, k.read; f[4] == "WRITE" {
		l.Flags = k.write
	}
	if l.Offset, err = strconv.ParseInt(f[7], 10, 64); err != nil || f[8] == "EOF" {
		return l, err
	}
	last, err := strconv.ParseInt(f[8], 10, 64)
	l.Size = last + 1 - l.Offset
	return l, err
}

// readMappings notes the mapped files of a process. The descriptors of all have been read.
func (s *Snapshot) readMappings(p *process) error {
	text, err := readFile(p.proc("maps"))
	if err != nil {
		return err
	}
	for line := range strings.SplitSeq(text, "\n") {
		at := strings.IndexByte(line, '/')
		if at < 0 {
			continue
		}
		m, err := parseMapping(line[:at])
		if err != nil {
			return fmt.Errorf("maps: %q: %w", line, err)
		}
		file := line[at:]
		name, named := s.nameOf(m.inode)
		switch inside := s.inside(file); {
		case inside && name == s.shared: // the runtime maps that itself
		case inside && !m.shared:
			return fmt.Errorf("has a private mapping of %s", s.seen(file))
		case inside && named:
			p.handles = append(p.handles, handle{m.Handle, name})
		case m.shared && m.Flags&syscall.PROT_WRITE != 0, inside && !strings.HasSuffix(file, deleted):
			return fmt.Errorf("has a shared mapping of %s, which cannot be copied", s.seen(file))
		}
	}
	return nil
}

type mapping struct {
	abi.Handle
	shared bool
	inode  uint64
}

// parseMapping reads a line of /proc/PID/maps, up to the name of the file:
//
//	7f0e4c000000-7f0e4c021000 rw-s 00002000 00:1a 42
func parseMapping(line string) (m mapping, err error) {
	f := strings.Fields(strings.Replace(line, "-", " ", 1))
	if len(f) != 6 || len(f[2]) != 4 {
		return m, errors.New("unknown form")
	}
	number := func(text string, base int) uint64 {
		n, failed := strconv.ParseUint(text, base, 64)
		if failed != nil {
			err = failed
		}
		return n
	}
	m.Kind, m.shared, m.inode = abi.HandleMapping, f[2][3] == 's', number(f[5], 10)
	m.Address, m.Offset = number(f[0], 16), int64(number(f[3], 16))
	m.Size = int64(number(f[1], 16) - m.Address)
	for i, protection := range [...]uint32{syscall.PROT_READ, syscall.PROT_WRITE, syscall.PROT_EXEC} {
		if f[2][i] != '-' {
			m.Flags |= protection
		}
	}
	return m, err
}

// readDirectory notes the working directory of a process.
func (s *Snapshot) readDirectory(p *process) error {
	dir, err := os.Readlink(p.proc("cwd"))
	switch {
	case err != nil || !s.inside(dir):
		return err
	case strings.HasSuffix(dir, deleted):
		return errors.New("has removed its working directory")
	}
	p.handles = append(p.handles, handle{abi.Handle{Kind: abi.HandleDirectory}, dir})
	return nil
}

// writeHandles puts the handles of all processes where they will look for them.
func (s *Snapshot) writeHandles(to *abi.Snapshot) error {
	handles, names := 0, 0
	for _, p := range s.processes {
		to.Processes[p.machine] = abi.Frozen{From: uint32(handles)}
		for _, h := range append(p.handles, p.locks...) {
			if handles == len(to.Handles) || names+len(h.name) >= len(to.Names) {
				return fmt.Errorf("the machines have more than %d descriptors, mappings and locks, or their names are too long", len(to.Handles))
			}
			h.Name = uint32(names)
			to.Handles[handles] = h.Handle
			handles++
			names += copy(to.Names[names:], h.name+"\x00")
		}
		to.Processes[p.machine].To = uint32(handles)
	}
	return nil
}

// readFile reads a file of procfs.
func readFile(name string) (string, error) {
	fd, err := open(name, syscall.O_RDONLY, 0)
	if err != nil {
		return "", err
	}
	defer syscall.Close(fd)
	var text strings.Builder
	var buffer [8192]byte
	for {
		n, err := syscall.Read(fd, buffer[:])
		if err != nil || n == 0 {
			return text.String(), pathError("read", name, err)
		}
		text.Write(buffer[:n])
	}
}
