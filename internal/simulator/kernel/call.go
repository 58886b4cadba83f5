//go:build linux

package kernel

import (
	"cmp"
	"errors"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A row says what becomes of one system call. A call without a row is refused.
type row struct {
	name    string // as in Linux; a row for a call that this architecture lacks is unused
	support support

	// cost is the simulated time that the call takes, roughly as measured on an idle
	// machine: without it, programs that work for a fixed time do far too much.
	cost time.Duration

	call   handler // runs with the files locked; only a simulated call has one
	socket handler // runs instead, with no lock, if the first argument is a simulated descriptor

	errno  syscall.Errno // of a refused call, if not ENOSYS
	varies bool          // the real answer may differ in the next run, which is reported
}

type support uint8

const (
	refused   support = iota // fails, with a message that names the call and the caller
	harmless                 // goes to the real kernel: it changes nothing outside the process
	simulated                // goes to a handler
)

// A handler makes a system call. Its error is a syscall.Errno or errPass.
type handler = func(*Kernel, Args) (int, error)

// errPass is how a handler says that the real call is right as it is.
var errPass = errors.New("kernel: make the real call")

// table has the row of each system call, by number.
var table [512]*row

// allRows are the rows of all architectures.
func allRows() [][]row {
	return [][]row{descriptorRows, fileRows, oldRows, socketRows, signalRows, processRows, clockRows, threadRows}
}

func init() {
	for _, rows := range allRows() {
		for i := range rows {
			if trap, ok := callNumber(rows[i].name); ok {
				table[trap] = &rows[i]
			}
		}
	}
}

// Call makes a system call. Done is false if the real one is to be made instead.
func (k *Kernel) Call(a Args) (r uintptr, errno syscall.Errno, done bool) {
	if a.Trap >= uintptr(len(table)) || table[a.Trap] == nil {
		return ^uintptr(0), k.refuseCall(a.Trap, 0), true
	}
	k.net.spend(table[a.Trap].cost)
	n, err := k.dispatch(a)
	switch err {
	case nil:
		return uintptr(n), 0, true
	case errPass:
		return 0, 0, false
	}
	return ^uintptr(0), err.(syscall.Errno), true
}

// callLocked runs a handler with the files locked.
func (k *Kernel) callLocked(call handler, a Args) (int, error) {
	k.files.Lock()
	n, err := call(k, a)
	k.files.disk.throttle(err)
	k.noteNoexec(a, err)
	did := k.files.disk.takeUntold()
	k.files.Unlock()
	if did != "" && k.Did != nil {
		k.Did(did)
	}
	if d := k.files.disk; d != nil && d.rare {
		if d.rare = false; k.Rare != nil {
			k.Rare()
		}
	}
	return n, err
}

// fails is the handler of a call that always has the same error.
func fails(err error) handler {
	return func(*Kernel, Args) (int, error) { return 0, err }
}

// refuseCall reports a call that the simulation does not have, and returns its error.
func (k *Kernel) refuseCall(trap uintptr, errno syscall.Errno) syscall.Errno {
	k.net.refuse("system call " + callName(trap) + caller())
	return cmp.Or(errno, syscall.ENOSYS)
}

// wrappers are packages that make system calls on behalf of others.
var wrappers = []string{"runtime.", "syscall.", "internal/", "os.", "os/", "net.", "golang.org/x/sys/"}

// caller says where the program has asked for the current call: " (called at file:line)", or
// " (called by C.name at file:line)".
func caller() string {
	var pcs [32]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs[:])])
	called, byC := " (called", false
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		wraps := slices.ContainsFunc(wrappers, func(p string) bool { return strings.HasPrefix(f.Function, p) })
		switch _, name, _ := strings.Cut(f.Function, "func_"); {
		case strings.HasSuffix(f.Function, ".CallFromC"):
			called, byC = abi.CalledByC, true
		case byC && name != "" && strings.HasSuffix(f.File, "_cgo_gotypes.go"):
			called = abi.CalledByC + "." + name
		case !wraps && !strings.Contains(f.Function, "internal/simulator/kernel.("):
			return called + " at " + f.File + ":" + decimal(f.Line) + ")"
		}
	}
	if byC {
		return called + " in a thread of its own)"
	}
	return ""
}

// A namedCall is a system call of this architecture.
type namedCall struct {
	name string
	trap uintptr
}

func callNumber(name string) (trap uintptr, ok bool) {
	at, ok := slices.BinarySearchFunc(linuxCalls[:], name, func(c namedCall, name string) int { return strings.Compare(c.name, name) })
	if !ok {
		return 0, false
	}
	return linuxCalls[at].trap, true
}

// callName is the name of a call, or its number if Linux has no such call.
func callName(trap uintptr) string {
	for _, c := range linuxCalls {
		if c.trap == trap {
			return c.name
		}
	}
	return strconv.Itoa(int(trap))
}

// sleep is replaced in a process that hosts nodes, whose driver decides how long a call waits.
var sleep = time.Sleep

// sleep lets others run for d. The files are locked, except meanwhile.
func (f *files) sleep(d time.Duration) {
	did := f.disk.takeUntold() // or it would count as that of another goroutine
	f.Unlock()
	sleep(d)
	f.Lock()
	if did != "" {
		f.disk.untold = did
	}
}

func (n *Network) spend(d time.Duration) {
	if n.Spend != nil {
		n.Spend(d)
	}
}
