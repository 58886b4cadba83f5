//go:build go1.27

package fork

import (
	"errors"
	"fmt"
	"math/bits"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

var prepared struct {
	sync.Once
	err error
}

// prepare checks the system, and makes this process the one that adopts its orphaned descendants.
func prepare() error {
	prepared.Do(func() { prepared.err = becomeReaper() })
	return prepared.err
}

func becomeReaper() error {
	if self, _ := os.Readlink("/proc/self"); self != strconv.Itoa(os.Getpid()) {
		return errors.New("/proc is not that of this PID namespace")
	}
	self, err := watch(os.Getpid())
	if err != nil {
		return fmt.Errorf("they need Linux 5.3: %w", err)
	}
	self.Close()
	const setChildSubreaper = 36
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0); errno != 0 {
		return os.NewSyscallError("prctl", errno)
	}
	return nil
}

// watch returns a file that becomes readable when a process has ended.
func watch(pid int) (*os.File, error) {
	const pidfdOpen = 434
	fd, _, errno := syscall.RawSyscall(pidfdOpen, uintptr(pid), 0, 0)
	if errno != 0 {
		return nil, os.NewSyscallError("pidfd_open", errno)
	}
	if err := syscall.SetNonblock(int(fd), true); err != nil { // for the poller
		syscall.Close(int(fd))
		return nil, os.NewSyscallError("fcntl", err)
	}
	return os.NewFile(fd, "pidfd"), nil
}

// A Branch is the forks of a snapshot's processes.
type Branch struct {
	head    *abi.Head
	pids    []int // the harness is the first
	harness *os.File
}

// Wait waits for the end of the harness, and then ends and reaps the machines. After Release it
// returns nil, nil.
func (b *Branch) Wait() (*os.ProcessState, error) {
	defer b.harness.Close()
	conn, err := b.harness.SyscallConn()
	if err == nil {
		err = conn.Read(func(uintptr) bool { return ended(b.pids[0]) })
	}
	if err != nil { // Release has closed the file
		b.reapReplaced()
		return nil, nil
	}
	harness, err := os.FindProcess(b.pids[0])
	if err != nil {
		return nil, err
	}
	state, err := harness.Wait()
	for _, pid := range b.pids[1:] {
		reap(pid)
	}
	ReapAll(b.head)
	return state, err
}

// Release ends Wait for a branch that has been frozen.
func (b *Branch) Release() { b.harness.Close() }

// reapReplaced reaps the forks that had ended when the branch was frozen.
func (b *Branch) reapReplaced() {
	frozen := map[int]bool{}
	for k := range b.head.Snapshot.Processes {
		frozen[int(b.head.Snapshot.Processes[k].PID)] = true
	}
	for _, pid := range b.pids {
		if !frozen[pid] {
			reap(pid)
		}
	}
}

// ReapAll ends and reaps the machines that a run has left to this process. Nobody else may be
// waiting for its harness.
func ReapAll(head *abi.Head) {
	for k := range head.State {
		reap(int(head.State[k].PID))
		head.State[k].PID = 0
	}
}

// reap kills and reaps a process if it is a child. Any other ID may be a stranger's by now.
func reap(pid int) {
	if pid == 0 {
		return
	}
	if got, err := syscall.Wait4(pid, nil, syscall.WNOHANG|syscall.WALL, nil); got != 0 || err != nil {
		return
	}
	syscall.Kill(pid, syscall.SIGKILL) // it is ours, so this cannot fail
	for {
		if _, err := syscall.Wait4(pid, nil, syscall.WALL, nil); err != syscall.EINTR {
			return
		}
	}
}

// ended reports whether a child has ended. It does not reap it.
func ended(pid int) bool {
	const byPID = 1
	var info [32]int32 // siginfo_t, which begins with the signal
	_, _, errno := syscall.RawSyscall6(syscall.SYS_WAITID, byPID, uintptr(pid), uintptr(unsafe.Pointer(&info)),
		syscall.WEXITED|syscall.WNOHANG|syscall.WNOWAIT|syscall.WALL, 0, 0)
	return errno != 0 || info[0] != 0
}

// running reports whether a process, which need not be a child, exists and has not ended.
func running(pid int) bool {
	stat, err := readFile("/proc/" + strconv.Itoa(pid) + "/stat")
	return err == nil && !strings.HasPrefix(stat[strings.LastIndexByte(stat, ')')+1:], " Z")
}

// Core returns the core that the calling thread runs on.
func Core() (core int, ok bool) {
	getcpu := uintptr(309) // package syscall lacks it on amd64
	if runtime.GOARCH == "arm64" {
		getcpu = 168
	} else if runtime.GOARCH != "amd64" {
		return 0, false
	}
	var n uint32
	_, _, errno := syscall.RawSyscall(getcpu, uintptr(unsafe.Pointer(&n)), 0, 0)
	return int(n), errno == 0
}

// Bind binds a thread, or the calling one for 0, to a core. If Linux refuses, runs are only slower.
func Bind(thread, core int) {
	set := make([]uint, 1+core/bits.UintSize)
	set[core/bits.UintSize] = 1 << (core % bits.UintSize)
	syscall.RawSyscall(syscall.SYS_SCHED_SETAFFINITY, uintptr(thread), uintptr(len(set)*bits.UintSize/8), uintptr(unsafe.Pointer(&set[0])))
}
