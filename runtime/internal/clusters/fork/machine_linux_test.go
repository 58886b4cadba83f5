//go:build go1.27

package fork

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// The machines of these tests are processes of the test binary, which follow the orders of abi.Snapshot as
// the simulator does. A Go program cannot fork without the simulator, so a machine starts a new process
// instead. That inherits its descriptors and its working directory, which is all that a machine keeps. TestBranches_Slow
// in package campaign shows that the simulator's forks keep their memory too.

// envMachine makes the test binary a machine.
const envMachine = "FORK_TEST_MACHINE"

func TestMain(m *testing.M) {
	if text := os.Getenv(envMachine); text != "" {
		runMachine(text)
	}
	os.Exit(m.Run())
}

// A role says how a process has come to be.
type role int

const (
	original    role = iota // started by the test
	replacement             // of an original that is being frozen
	forked                  // from a frozen process
)

// A machine is the state of such a process.
type machine struct {
	role    role
	index   int
	test    int     // the ID of its process
	address uintptr // of the original's memory
	dir     string  // of the run

	head   *abi.Head
	memory []byte // the mapped part of a file
}

const (
	snapshotFD = 3   // in a fork, the shared file of its snapshot
	firstFD    = 100 // those below belong to the Go runtime
)

// start starts a process of the machine, which inherits some further descriptors.
func (m machine) start(r role, cloneFlags uintptr, files ...uintptr) (pid int, err error) {
	return syscall.ForkExec("/proc/self/exe", []string{"machine"}, &syscall.ProcAttr{
		Env:   []string{fmt.Sprintf("%s=%d %d %d %d %q", envMachine, r, m.index, m.test, m.address, m.dir)},
		Files: append([]uintptr{0, 1, 2}, files...),
		Sys:   &syscall.SysProcAttr{Cloneflags: cloneFlags},
	})
}

func runMachine(text string) {
	m := new(machine)
	must(fmt.Sscanf(text, "%d %d %d %d %q", &m.role, &m.index, &m.test, &m.address, &m.dir))
	switch m.role {
	case original:
		m.head = mapHead(m.dir)
	case replacement:
		m.head = mapHead(m.dir)
		m.freeze()
	case forked:
		m.branch()
	}
	m.serve()
}

// check and must end a machine, or the tests, when a call fails that only prepares a test.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must(n int, err error) int {
	check(err)
	return n
}

const headSize = int(unsafe.Sizeof(abi.Head{}))

func sharedOf(dir string) string { return dir + "/shared" }

func mapHead(dir string) *abi.Head {
	fd := must(open(sharedOf(dir), syscall.O_RDWR, 0))
	defer syscall.Close(fd)
	return mapHeadOf(fd)
}

func mapHeadOf(fd int) *abi.Head {
	return (*abi.Head)(unsafe.Pointer(&mapShared(fd, 0, headSize, readWrite)[0]))
}

func unmapHead(head *abi.Head) { check(syscall.Munmap((*[headSize]byte)(unsafe.Pointer(head))[:])) }

const readWrite = syscall.PROT_READ | syscall.PROT_WRITE

func mapShared(fd int, offset int64, size, protection int) []byte {
	b, err := syscall.Mmap(fd, offset, size, protection, syscall.MAP_SHARED)
	check(err)
	return b
}

// sleepOn waits while a word has a value, but not for long.
func sleepOn(word *uint32, value uint32) {
	limit := syscall.NsecToTimespec(int64(time.Second))
	syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWait, uintptr(value), uintptr(unsafe.Pointer(&limit)), 0, 0)
}

// next waits until a word has another value, and returns that. The machine ends with the tests.
func (m *machine) next(word *uint32, value uint32) uint32 {
	// A look into /proc would open a descriptor, perhaps while the test inspects the machine.
	for ; syscall.Kill(m.test, 0) == nil; sleepOn(word, value) {
		if now := atomic.LoadUint32(word); now != value {
			return now
		}
	}
	syscall.Exit(2)
	return 0
}

// asked in the word of a machine says that its note has a request. It writes the answer there.
const asked = 99

// wordOf returns the word on which a paused machine waits, its value meanwhile, and the one that freezes it.
func wordOf(head *abi.Head, index int) (word *uint32, paused, freeze uint32) {
	if index == 0 {
		return &head.Pause, abi.Paused, abi.Freezing
	}
	return &head.State[index].Turn, 0, abi.TurnFreeze
}

type note [1024]byte

func noteOf(head *abi.Head) *note { return (*note)(unsafe.Pointer(&head.Desk)) }

func (n *note) write(text string) { *n = note{}; copy(n[:], text) }
func (n *note) read() string      { return strings.TrimRight(string(n[:]), "\x00") }

// serve answers requests until the machine is frozen.
func (m *machine) serve() {
	word, paused, freeze := wordOf(m.head, m.index)
	for m.next(word, paused) != freeze {
		noteOf(m.head).write(m.answer(noteOf(m.head).read()))
		store(word, paused)
	}
	atomic.StoreUint32(word, paused) // for its branches
	if m.role == original {          // like the simulator's, it leaves an orphan for the test to adopt
		atomic.StoreUint32(&m.head.Snapshot.Processes[m.index].PID, uint32(must(m.start(replacement, 0))))
		syscall.Exit(0)
	}
	m.freeze()
}

// freeze starts a fork for each order.
func (m *machine) freeze() {
	s, shared := &m.head.Snapshot, must(open(sharedOf(m.dir), syscall.O_RDWR, 0))
	for os.Getppid() != int(s.Parent) && running(m.test) {
		time.Sleep(time.Millisecond)
	}
	self := &s.Processes[m.index]
	self.PID, self.CPU = uint32(os.Getpid()), frozenCPU.Nanoseconds()
	for order := uint32(0); ; order++ {
		arrive(s)
		m.next(&s.Order, order)
		atomic.StoreUint32(&self.Branch, uint32(must(m.start(forked, syscall.CLONE_PARENT, uintptr(shared)))))
	}
}

// frozenCPU is the time that each frozen process reports.
const frozenCPU = 5 * time.Millisecond

func arrive(s *abi.Snapshot) {
	if atomic.AddUint32(&s.Pending, ^uint32(0)) == 0 {
		store(&s.Pending, 0)
	}
}

// branch takes the handles of a snapshot again, and goes over to the shared file of the branch.
func (m *machine) branch() {
	snapshot := mapHeadOf(snapshotFD)
	syscall.Close(snapshotFD)
	s := &snapshot.Snapshot
	self := &s.Processes[m.index]
	for _, h := range s.Handles[self.From:self.To] {
		name := s.Names[h.Name:]
		if err := m.retake(h, string(name[:strings.IndexByte(string(name[:1024]), 0)])); err != nil {
			atomic.StoreUint32(&self.Errno, uint32(err.(syscall.Errno)))
			arrive(s)
			syscall.Exit(2)
		}
	}
	m.head = mapHead(m.dir)
	arrive(s)
	unmapHead(snapshot)
	arrive(&m.head.Snapshot)
}

const setOFDLock = 37

// retake does what abi.Handle says. Its error is a syscall.Errno.
func (m *machine) retake(h abi.Handle, name string) error {
	lock := &syscall.Flock_t{Type: int16(h.Flags), Start: h.Offset, Len: h.Size}
	switch h.Kind {
	case abi.HandleDescriptor:
		return reopen(h, name)
	case abi.HandleMapping:
		return m.remap(h, name)
	case abi.HandleDirectory:
		return syscall.Chdir(name)
	case abi.HandleFlock:
		return syscall.Flock(int(h.FD), int(h.Flags)|syscall.LOCK_NB)
	case abi.HandleLock:
		return syscall.FcntlFlock(uintptr(h.FD), syscall.F_SETLK, lock)
	}
	return syscall.FcntlFlock(uintptr(h.FD), setOFDLock, lock)
}

func reopen(h abi.Handle, name string) error {
	if h.FD < firstFD {
		return nil
	}
	fd, err := syscall.Open(name, int(h.Flags), 0)
	if err != nil {
		return err
	}
	must64(syscall.Seek(fd, h.Offset, io.SeekStart))
	renumber(fd, int(h.FD))
	return nil
}

// remap cannot use the address of the original, so it only compares that.
func (m *machine) remap(h abi.Handle, name string) error {
	if uintptr(h.Address) != m.address {
		return syscall.EFAULT
	}
	fd, err := syscall.Open(name, syscall.O_RDWR, 0)
	if err != nil {
		return err
	}
	m.setMemory(mapShared(fd, h.Offset, int(h.Size), int(h.Flags)))
	return syscall.Close(fd)
}

func (m *machine) setMemory(b []byte) { m.memory, m.address = b, uintptr(unsafe.Pointer(&b[0])) }

func must64(n int64, err error) int64 {
	check(err)
	return n
}

// renumber moves a descriptor to a number, under which the machine's forks inherit it.
func renumber(fd, to int) {
	check(syscall.Dup3(fd, to, 0))
	check(syscall.Close(fd))
}

// answer carries out a request, which is a verb and its operand.
func (m *machine) answer(request string) string {
	words := strings.SplitN(request, " ", 2)
	switch verb, operand := words[0], words[1]; verb {
	case "hold":
		m.hold()
	case "add":
		for _, h := range holdings {
			h.add(m, operand[0])
		}
	case "read":
		return holdings[operand].read(m)
	case "take":
		obstacles[operand].take(m)
	case "start":
		return strconv.Itoa(must(syscall.ForkExec("/bin/sh", []string{"sh", "-c", operand}, nil)))
	case "exit":
		syscall.Exit(must(strconv.Atoi(operand)))
	}
	return ""
}
