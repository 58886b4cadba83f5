//go:build go1.27

package fork

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// A Snapshot is a cluster that has been frozen at a pause.
type Snapshot struct {
	dir, resolved string // of the run and its branches; the latter without symbolic links
	shared        string // the file in dir that holds abi.Shared
	kept          string // where dir has been moved
	head          *abi.Head
	mapped        []byte // that is the head, once it is frozen
	tree          tree
	originals     []int // entries of the tree that are no further link, by inode
	processes     []*process
	core          int // to which the processes are bound, or -1
}

var ties = []struct {
	bit  uint32
	what string
}{{abi.TieC, "has called C, which is not simulated"}, {abi.TieChild, "has started a child process"}}

// Inspect prepares a snapshot of the paused cluster in dir, whose file shared begins with head.
// The run can still go on. All errors wrap ErrRefused.
func Inspect(dir, shared string, head *abi.Head) (*Snapshot, error) {
	s := &Snapshot{dir: dir, shared: shared, head: head, tree: tree{first: map[uint64]int{}}, core: -1}
	for k := range head.State {
		if state := &head.State[k]; state.Alive {
			s.processes = append(s.processes, &process{machine: k, pid: int(state.PID)})
		}
	}
	if err := s.inspect(); err != nil {
		return nil, Refuse("%v", err)
	}
	return s, nil
}

func (s *Snapshot) inspect() (err error) {
	if err := s.each(s.untied); err != nil {
		return err
	}
	if err := prepare(); err != nil {
		return err
	}
	// A machine that has had no turn in a branch may still be taking its files.
	if err := s.await(s.alive); err != nil {
		return err
	}
	if s.resolved, err = filepath.EvalSymlinks(s.dir); err != nil {
		return err
	}
	if err := s.tree.walk(s.dir, ""); err != nil {
		return err
	}
	for _, read := range []func(*process) error{s.readDescriptors, s.readMappings, s.readDirectory} {
		if err := s.each(read); err != nil {
			return err
		}
	}
	return s.writeHandles(&s.head.Snapshot)
}

func (s *Snapshot) untied(p *process) error {
	for _, tie := range ties {
		if s.head.State[p.machine].Ties&tie.bit != 0 {
			return errors.New(tie.what)
		}
	}
	return nil
}

// each calls f for all processes, and says which machine an error is about.
func (s *Snapshot) each(f func(*process) error) error {
	for _, p := range s.processes {
		if err := f(p); err != nil {
			name := strings.TrimRight(string(s.head.Plan.Names[p.machine][:]), "\x00")
			return fmt.Errorf("machine %s %w", name, err)
		}
	}
	return nil
}

// Freeze ends the run that was inspected, and moves its directory to kept. It calls release
// when the processes are frozen: the caller must have stopped waiting for the harness when
// that returns. The snapshot has to be closed even if Freeze fails.
func (s *Snapshot) Freeze(kept string, release func()) error {
	orders := &s.head.Snapshot
	orders.Parent, orders.Order = uint32(os.Getpid()), 0
	atomic.StoreUint32(&orders.Pending, uint32(len(s.processes)))
	for _, p := range s.processes[1:] {
		store(&s.head.State[p.machine].Turn, abi.TurnFreeze)
	}
	store(&s.head.Pause, abi.Freezing)
	err := s.await(s.alive)
	for _, p := range s.processes {
		if frozen := int(orders.Processes[p.machine].PID); frozen != 0 {
			p.pid = frozen
		}
	}
	if err != nil {
		for _, p := range s.processes {
			syscall.Kill(p.pid, syscall.SIGKILL) // it may have ended
		}
	}
	release()
	if err != nil {
		return fmt.Errorf("freezing a cluster: %w", err)
	}
	return s.keep(kept)
}

// alive reports whether all processes are alive. One that replaces itself by a fork names that
// before it ends.
func (s *Snapshot) alive() bool {
	for _, p := range s.processes {
		if !running(p.pid) && !running(int(atomic.LoadUint32(&s.head.Snapshot.Processes[p.machine].PID))) {
			return false
		}
	}
	return true
}

// keep moves the directory aside, and maps the head for the life of the snapshot.
func (s *Snapshot) keep(kept string) error {
	fd, err := open(s.shared, syscall.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(fd)
	if s.mapped, err = syscall.Mmap(fd, 0, int(unsafe.Sizeof(*s.head)), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED); err != nil {
		return pathError("mmap", s.shared, err)
	}
	s.head = (*abi.Head)(unsafe.Pointer(&s.mapped[0]))
	used, err := usedParts(fd, int(s.head.Plan.Machines))
	if err != nil {
		return pathError("pread", s.shared, err)
	}
	for i := range s.tree.entries {
		e := &s.tree.entries[i]
		if s.dir+e.name == s.shared {
			e.extents = within(e.extents, used)
		}
		if s.tree.first[e.stat.Ino] == i {
			s.originals = append(s.originals, i)
		}
	}
	inode := func(i int) uint64 { return s.tree.entries[s.originals[i]].stat.Ino }
	sort.Slice(s.originals, func(i, j int) bool { return inode(i) < inode(j) })
	if err := os.Rename(s.dir, kept); err != nil {
		return err
	}
	s.kept = kept
	return nil
}

// usedParts returns the parts of the shared file that a branch needs: not the orders to the
// snapshot, nor mail that has been read.
func usedParts(fd, machines int) ([]span, error) {
	var shared *abi.Shared
	parts := []span{{0, int64(unsafe.Offsetof(shared.Head.Snapshot))}}
	for k := 0; k <= machines; k++ {
		box := int64(unsafe.Offsetof(shared.Mail)) + int64(k)*int64(unsafe.Sizeof(shared.Mail[0]))
		var bounds [2]uint32 // From and To
		if _, err := syscall.Pread(fd, (*[unsafe.Sizeof(bounds)]byte)(unsafe.Pointer(&bounds))[:], box); err != nil {
			return nil, err
		}
		if text := box + int64(unsafe.Offsetof(shared.Mail[0].Text)); bounds[1] > 0 {
			parts = append(parts, span{box, text}, span{text + int64(bounds[0]), text + int64(bounds[1])})
		}
	}
	return append(parts, span{int64(unsafe.Offsetof(shared.Agreed)), abi.SharedSize}), nil
}

// await waits until the processes have carried out an order. It asks now and then whether
// they still can.
func (s *Snapshot) await(hope func() bool) error {
	orders := &s.head.Snapshot
	for {
		pending := atomic.LoadUint32(&orders.Pending)
		if pending == 0 {
			break
		}
		limit := syscall.NsecToTimespec(int64(100 * time.Millisecond))
		_, _, errno := syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&orders.Pending)), futexWait, uintptr(pending), uintptr(unsafe.Pointer(&limit)), 0, 0)
		if errno == syscall.ETIMEDOUT && !hope() {
			if err := s.failure(); err != nil { // that is why it has ended
				return err
			}
			return errors.New("a process has ended")
		}
	}
	return s.failure()
}

// failure returns the error of a process that could not carry out an order, or nil.
func (s *Snapshot) failure() error {
	return s.each(func(p *process) error {
		if errno := s.head.Snapshot.Processes[p.machine].Errno; errno != 0 {
			return fmt.Errorf("has failed: %w", syscall.Errno(errno))
		}
		return nil
	})
}

const futexWait, futexWake = 0, 1

// store sets a word of shared memory, and wakes all who wait for that.
func store(word *uint32, value uint32) {
	atomic.StoreUint32(word, value)
	syscall.RawSyscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWake, math.MaxInt32)
}

// Restore makes the directory of a branch, which must not exist. Fork has to follow.
func (s *Snapshot) Restore() error {
	return s.tree.copyTo(s.dir, func(e *entry) string {
		if e.removed {
			return fmt.Sprintf("/proc/%d/fd/%d", s.head.Snapshot.Processes[e.machine].PID, e.fd)
		}
		return s.kept + e.name
	})
}

// Fork starts a branch in the restored directory, whose shared file begins with head. It is
// paused. After an error the snapshot can only be closed.
func (s *Snapshot) Fork(head *abi.Head) (*Branch, error) {
	orders := &s.head.Snapshot
	orders.Device, orders.Copied = uint64(s.tree.entries[0].stat.Dev), uint32(len(s.originals))
	for k, i := range s.originals {
		orders.Copies[k] = abi.Copy{Of: s.tree.entries[i].stat.Ino, Inode: s.tree.entries[i].copy}
	}
	head.Pause, head.Snapshot.Pending = abi.Paused, uint32(len(s.processes))
	for k := range head.State {
		head.State[k].PID, orders.Processes[k].Branch = 0, 0
	}
	s.bind()
	atomic.StoreUint32(&orders.Pending, uint32(2*len(s.processes))) // each and its fork
	store(&orders.Order, orders.Order+1)
	err := s.await(s.intact)
	b := &Branch{head: head}
	for _, p := range s.processes {
		head.State[p.machine].PID = orders.Processes[p.machine].Branch
		b.pids = append(b.pids, int(head.State[p.machine].PID))
	}
	if err == nil {
		err = s.tree.seal(s.dir)
	}
	if err == nil {
		b.harness, err = watch(b.pids[0])
	}
	if err != nil {
		ReapAll(head)
		return nil, fmt.Errorf("forking a cluster: %w", err)
	}
	return b, nil
}

// intact reports whether all processes and their latest forks are alive.
func (s *Snapshot) intact() bool {
	for _, p := range s.processes {
		fork := int(atomic.LoadUint32(&s.head.Snapshot.Processes[p.machine].Branch))
		if ended(p.pid) || fork != 0 && ended(fork) {
			return false
		}
	}
	return true
}

// bind moves the processes, and so their forks, to the core that Linux has found free for the
// caller. Otherwise the branches of two workers could share a core for good.
func (s *Snapshot) bind() {
	core, ok := Core()
	if !ok || core == s.core {
		return
	}
	s.core = core
	for _, p := range s.processes {
		Bind(p.pid, core)
	}
}

// Close ends the processes and removes the files. Branches and their snapshots live on.
func (s *Snapshot) Close() error {
	for _, p := range s.processes {
		reap(p.pid)
	}
	s.processes = nil
	if s.mapped != nil {
		if err := syscall.Munmap(s.mapped); err != nil {
			return os.NewSyscallError("munmap", err)
		}
		s.mapped, s.head = nil, nil
	}
	return posix.RemoveAll(s.kept)
}

// Processes returns how many processes the snapshot has.
func (s *Snapshot) Processes() int { return len(s.processes) }

// CPU returns the time that the processes have used. After Close, getrusage counts it.
func (s *Snapshot) CPU() (sum time.Duration) {
	for _, p := range s.processes {
		sum += time.Duration(s.head.Snapshot.Processes[p.machine].CPU)
	}
	return sum
}

// processOverhead is about what Linux needs for a process and its page tables.
const processOverhead = 256 << 10

// Memory returns what closing the snapshot would free, and its proportional share: that counts
// a page of n processes as 1/n, so the shares of all snapshots add up to their total.
func (s *Snapshot) Memory() (own, proportional Size) {
	own = Size{Files: s.tree.bytes, Processes: processOverhead * int64(len(s.processes))}
	proportional = own
	for _, p := range s.processes {
		text, _ := readFile(p.proc("smaps_rollup")) // one that has been killed has no memory
		own.Processes += kilobytes(text, "Private_Dirty")
		proportional.Processes += kilobytes(text, "Pss_Anon")
	}
	return own, proportional
}

// kilobytes returns the bytes in a line such as "Pss: 12 kB".
func kilobytes(text, key string) int64 {
	at := strings.Index(text, "\n"+key+":")
	if at < 0 {
		return 0
	}
	value := strings.TrimLeft(text[at+len(key)+2:], " ")
	n, _ := strconv.ParseInt(strings.SplitN(value, " ", 2)[0], 10, 64)
	return n << 10
}

// Room returns how many bytes are free on the file system of a directory.
func Room(dir string) (int64, error) {
	space, err := posix.SpaceOf(dir)
	if err == nil && space.Size == 0 { // a tmpfs without a limit
		return math.MaxInt64, nil
	}
	return int64(space.Free), err
}
