//go:build go1.27

package fork

import (
	"encoding/binary"
	"io"
	"os"
	"strconv"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// This file has what the machines of the tests do with files.

// The descriptors of a machine.
const (
	offsetFD = firstFD + iota
	appendFD
	removedFD
	outsideFD
	lockFD
	spareFD // and all above
)

var pageSize = os.Getpagesize()

// diskOf returns the directory that a machine sees as its root.
func diskOf(dir string, index int) string { return dir + "/" + strconv.Itoa(index) + "/files" }

func (m *machine) file(name string) string { return diskOf(m.dir, m.index) + "/" + name }

// outside returns a name beside the directory of the run, and that begins like it.
func (m *machine) outside(name string) string { return m.dir + "-" + name }

func create(name string, flags int) int { return must(open(name, syscall.O_CREAT|flags, 0o600)) }

// createPages returns a file that is large enough to be mapped.
func createPages(name string) int {
	fd := create(name, syscall.O_RDWR)
	check(syscall.Ftruncate(fd, int64(3*pageSize)))
	return fd
}

// hold takes what the holdings need, and locks of each kind.
func (m *machine) hold() {
	renumber(create(m.file("offset"), syscall.O_RDWR), offsetFD)
	renumber(create(m.file("append"), syscall.O_WRONLY|syscall.O_APPEND), appendFD)
	renumber(create(m.file("removed"), syscall.O_RDWR), removedFD)
	check(os.Remove(m.file("removed")))
	renumber(create(m.outside("read"), syscall.O_RDONLY|syscall.O_NOFOLLOW), outsideFD)

	fd := createPages(m.file("mapped"))
	m.setMemory(mapShared(fd, int64(pageSize), 2*pageSize, readWrite))
	check(syscall.Close(fd))

	check(os.Mkdir(m.file("work"), 0o700))
	check(os.Chdir(m.file("work")))

	renumber(create(m.file("lock"), syscall.O_RDWR), lockFD)
	renumber(create(m.file("lock"), syscall.O_RDWR), spareFD) // to close it would end the lock of POSIX
	check(syscall.Flock(lockFD, syscall.LOCK_EX))
	check(syscall.FcntlFlock(lockFD, syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_WRLCK, Start: 3, Len: 4}))
	check(syscall.FcntlFlock(lockFD, setOFDLock, &syscall.Flock_t{Type: syscall.F_RDLCK, Start: 20}))
}

// A holding is a way to keep a few letters in something that a real fork would share with its parent.
type holding struct {
	add  func(m *machine, letter byte)
	read func(m *machine) string
}

var holdings = map[string]holding{
	"a file with an offset": {
		func(_ *machine, letter byte) { must(syscall.Write(offsetFD, []byte{letter})) },
		func(m *machine) string { return contents(m.file("offset")) },
	},
	"a file that is appended to": {
		func(_ *machine, letter byte) {
			must64(syscall.Seek(appendFD, 0, io.SeekStart))
			must(syscall.Write(appendFD, []byte{letter}))
		},
		func(m *machine) string { return contents(m.file("append")) },
	},
	"a removed file": {
		func(_ *machine, letter byte) { must(syscall.Write(removedFD, []byte{letter})) },
		func(*machine) string { return contents("/proc/self/fd/" + strconv.Itoa(removedFD)) },
	},
	"a mapping": {
		func(m *machine, letter byte) {
			last := m.memory[pageSize:]
			last[strings.IndexByte(string(last), 0)] = letter
		},
		func(m *machine) string { return strings.TrimRight(contents(m.file("mapped"))[2*pageSize:], "\x00") },
	},
	"the working directory": {
		func(_ *machine, letter byte) {
			fd := create("relative", syscall.O_WRONLY|syscall.O_APPEND)
			must(syscall.Write(fd, []byte{letter}))
			check(syscall.Close(fd))
		},
		func(m *machine) string { return contents(m.file("work/relative")) },
	},
	"the offset of a file outside": { // its bytes are the letters, of which ext4 has room for five
		func(_ *machine, letter byte) {
			must64(syscall.Seek(outsideFD, outsideOffset()<<8|int64(letter), io.SeekStart))
		},
		func(*machine) string {
			var b [8]byte
			binary.BigEndian.PutUint64(b[:], uint64(outsideOffset()))
			return strings.TrimLeft(string(b[:]), "\x00")
		},
	},
}

func outsideOffset() int64 { return must64(syscall.Seek(outsideFD, 0, io.SeekCurrent)) }

func contents(name string) string {
	b, err := os.ReadFile(name)
	check(err)
	return string(b)
}

// An obstacle is something that a machine does, and why there is no snapshot then. DIR is that of the run.
type obstacle struct {
	take func(m *machine)
	why  string
}

var obstacles = map[string]obstacle{
	"C": {
		func(m *machine) { m.head.State[m.index].Ties |= abi.TieC },
		"machine a has called C, which is not simulated",
	},
	"child": {
		func(m *machine) { m.head.State[m.index].Ties |= abi.TieChild },
		"machine a has started a child process",
	},
	"private mapping": {
		func(m *machine) {
			_, err := syscall.Mmap(createPages(m.file("private")), 0, pageSize, syscall.PROT_READ, syscall.MAP_PRIVATE)
			check(err)
		},
		"machine a has a private mapping of /private",
	},
	"mapping outside": {
		func(m *machine) { mapAndClose(createPages(m.outside("mapped")), readWrite) },
		"machine a has a shared mapping of DIR-mapped, which cannot be copied",
	},
	"mapping of a lost file": {
		func(m *machine) {
			mapAndClose(createPages(m.file("lost")), readWrite)
			check(os.Remove(m.file("lost")))
		},
		"machine a has a shared mapping of /lost (deleted), which cannot be copied",
	},
	"writing outside": {
		func(m *machine) { create(m.outside("log"), syscall.O_WRONLY) },
		"machine a has DIR-log locked or open for writing, which is on no simulated disk",
	},
	"lock outside": {
		func(*machine) { check(syscall.Flock(outsideFD, syscall.LOCK_SH)) },
		"machine a has DIR-read locked or open for writing, which is on no simulated disk",
	},
	"O_TMPFILE": {
		func(m *machine) { must(open(m.file("."), oTmpfile|syscall.O_DIRECTORY|syscall.O_RDWR, 0o600)) },
		"machine a has a file that was opened with O_TMPFILE",
	},
	"FIFO": {
		func(m *machine) {
			check(syscall.Mkfifo(m.file("fifo"), 0o600))
			must(open(m.file("fifo"), syscall.O_RDWR, 0))
		},
		"machine a has the FIFO /fifo open",
	},
	"removed directory": {
		func(m *machine) {
			check(os.Mkdir(m.file("gone"), 0o700))
			check(os.Chdir(m.file("gone")))
			check(os.Remove(m.file("gone")))
		},
		"machine a has removed its working directory",
	},
	"files": {
		func(m *machine) {
			for i := range abi.MaxCopies {
				check(os.Link(m.file("lock"), m.file(strconv.Itoa(i))))
			}
		},
		"the machines have more than 16384 files",
	},
	"handles": {
		func(m *machine) { // mappings, as the host may allow fewer descriptors
			fd := createPages(m.file("many"))
			for range m.head.Snapshot.Handles {
				mapShared(fd, 0, pageSize, syscall.PROT_READ)
			}
		},
		"the machines have more than 4096 descriptors, mappings and locks, or their names are too long",
	},
}

func mapAndClose(fd, protection int) {
	mapShared(fd, 0, pageSize, protection)
	check(syscall.Close(fd))
}
