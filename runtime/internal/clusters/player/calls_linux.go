//go:build go1.27

package player

import (
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// Machine is the number of this machine. It is not simulated in a search, or when the
// program was built without the simulation.
func Machine() (machine int, simulated bool) {
	n, _, err := syscall.Syscall(abi.Trap, abi.OpWho, 0, 0)
	return int(n) - 1, err == 0 && n > 0
}

// share returns the plan that all machines see. The harness passes its first contents.
func share(first *abi.Plan) (*abi.Plan, error) {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpPlan, uintptr(unsafe.Pointer(first)), uintptr(unsafe.Pointer(&sharedPlan)))
	return sharedPlan, os.NewSyscallError("plan", orNil(err))
}

var sharedPlan *abi.Plan

// publish makes the machines read the faults of the plan again.
func publish(from time.Duration) error {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpPublish, uintptr(from), 0)
	return os.NewSyscallError("publish", orNil(err))
}

// report sends a visit to the harness, and waits for the answer if it stops the machine.
func report(visit []byte) {
	syscall.Syscall(abi.Trap, abi.OpVisit, uintptr(unsafe.Pointer(&visit[0])), uintptr(len(visit))) // it cannot fail
}

// answer lets a machine go on that has stopped at a visit.
func answer(machine int, r abi.Resume) error {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpResume, uintptr(machine), uintptr(unsafe.Pointer(&r)))
	return os.NewSyscallError("resume", orNil(err))
}

// askForExamination makes a machine that is up say who waits there. With prove it also says which waits
// can never end.
func askForExamination(machine int, prove bool) error {
	var proves uintptr
	if prove {
		proves = 1
	}
	_, _, err := syscall.Syscall(abi.Trap, abi.OpExamine, uintptr(machine), proves)
	return os.NewSyscallError("examine", orNil(err))
}

// awaitCue blocks until giveCue, or until some time. Unlike a timer, the deadline has no effect
// on the run before it has come.
func awaitCue(deadline time.Duration) { syscall.Syscall(abi.Trap, abi.OpAwait, uintptr(deadline), 0) }

// giveCue ends awaitCue, if that blocks.
func giveCue() { syscall.Syscall(abi.Trap, abi.OpCue, 0, 0) }

// markMain says that the goroutine runs the main function of its machine.
func markMain() { syscall.Syscall(abi.Trap, abi.OpMain, 0, 0) }

// record adds to the output of the run, in no simulated time.
func record(r abi.Record, name, text string) {
	texts := [2]string{name, text}
	_, _, err := syscall.Syscall(abi.Trap, abi.OpRecord, uintptr(unsafe.Pointer(&r)), uintptr(unsafe.Pointer(&texts)))
	must(os.NewSyscallError("record", orNil(err)))
}

// aside calls f in no simulated time, and draws again what it has drawn.
func aside(f func()) {
	if _, _, err := syscall.Syscall(abi.Trap, abi.OpAside, uintptr(unsafe.Pointer(&f)), 0); err != 0 {
		f() // the goroutine is not simulated
	}
}

// hide hides the goroutine from the race detector, until it calls show.
func hide() (show func()) {
	syscall.Syscall(abi.Trap, abi.OpHide, 1, 0) // outside of a run there is no harm
	return func() { syscall.Syscall(abi.Trap, abi.OpHide, 0, 0) }
}

// onDiskCalls makes the servers of this process call f after each of abi.DiskCalls. It may be nil.
func onDiskCalls(f func(call int, stack uint64)) error {
	diskCallHook = f
	_, _, err := syscall.Syscall(abi.Trap, abi.OpDiskCalls, uintptr(unsafe.Pointer(&diskCallHook)), 0)
	return os.NewSyscallError("disk calls", orNil(err))
}

var diskCallHook func(int, uint64)

// onCalls makes the machines of this process call f around each system call. It may be nil.
func onCalls(f func(abi.Call) abi.Spare) error {
	callHook = f
	_, _, err := syscall.Syscall(abi.Trap, abi.OpCalls, uintptr(unsafe.Pointer(&callHook)), 0)
	return os.NewSyscallError("calls", orNil(err))
}

var callHook func(abi.Call) abi.Spare

// where returns the place of the calling goroutine.
func where() abi.Where {
	syscall.Syscall(abi.Trap, abi.OpWhere, uintptr(unsafe.Pointer(&ownPlace)), 0) // it cannot fail
	return ownPlace
}

var ownPlace abi.Where

// describeOwn returns the text of an examination of the caller's machine.
func describeOwn() string {
	text := make([]byte, abi.MaxExamination)
	n, _, err := syscall.Syscall(abi.Trap, abi.OpDescribe, uintptr(unsafe.Pointer(&text[0])), uintptr(len(text)))
	if err != 0 {
		return "" // the goroutine is not simulated
	}
	return string(text[:n])
}

// credit makes the simulator follow requests in this process, and completes c.
func credit(c *abi.Crediting) error {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpCredit, uintptr(unsafe.Pointer(c)), 0)
	return os.NewSyscallError("credit", orNil(err))
}

// currentRequest returns the request for which the goroutine works, or 0. It does not allocate.
func currentRequest() int {
	n, _, err := syscall.Syscall(abi.Trap, abi.OpRequest, 0, 0)
	if err != 0 {
		return 0 // the goroutine is not simulated
	}
	return int(n)
}

// workFor gives the goroutine a request until it gets other work, unless workOnlyFor has given it one.
func workFor(request int) { syscall.Syscall(abi.Trap, abi.OpWorkFor, uintptr(request), 0) }

// workOnlyFor gives the goroutine a request that it keeps, whatever it receives. It fails only outside of a run.
func workOnlyFor(request int) { syscall.Syscall(abi.Trap, abi.OpWorkFor, uintptr(request), 1) }

// locate completes a call site.
func locate(site *abi.CallSite) {
	syscall.Syscall(abi.Trap, abi.OpCallSite, uintptr(unsafe.Pointer(site)), 0) // it cannot fail
}

// journal reports whether the run keeps a journal, and then adds an entry unless that is nil.
func journal(e *abi.Entry) bool {
	n, _, err := syscall.Syscall(abi.Trap, abi.OpJournal, uintptr(unsafe.Pointer(e)), 0)
	return err == 0 && n == 1
}

// SimulatorVersion returns the simulator's abi.Version.
func SimulatorVersion() int {
	n, _, err := syscall.Syscall(abi.Trap, abi.OpVersion, 0, 0)
	if err != 0 {
		return 1 // it had no such call
	}
	return int(n)
}

// boot starts a machine.
func boot(machine int, p *abi.Program) error {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpBoot, uintptr(machine), uintptr(unsafe.Pointer(p)))
	return os.NewSyscallError("boot", orNil(err))
}

// runInProcess makes a whole run in this process. It returns when harness has exited with code 0, and
// nothing is left of any machine.
func runInProcess(seed uint64, harness func()) error {
	_, _, err := syscall.Syscall(abi.Trap, abi.OpRun, uintptr(unsafe.Pointer(&harness)), uintptr(unsafe.Pointer(&seed)))
	return os.NewSyscallError("run", orNil(err))
}

// last makes the process call f when it begins to end, also when its power is cut, and what f returns as
// its last thing. Others may run in between.
func last(f func() func()) error {
	lastThing = f
	_, _, err := syscall.Syscall(abi.Trap, abi.OpLast, uintptr(unsafe.Pointer(&lastThing)), 0)
	return os.NewSyscallError("last", orNil(err))
}

var lastThing func() func()

// send sends a message to the harness.
func send(text string) {
	text = text[:min(len(text), abi.MaxMessage)]
	b := []byte(text)
	syscall.Syscall(abi.Trap, abi.OpTell, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b))) // outside of a run there is no receiver
	runtime.KeepAlive(b)
}

// A mail is a message to the harness.
type mail struct {
	abi.Notice
	text [abi.MaxMessage]byte
}

// receive waits for the next message, and returns its text.
func receive(m *mail) (string, error) {
	n, _, err := syscall.Syscall(abi.Trap, abi.OpHear, uintptr(unsafe.Pointer(m)), unsafe.Sizeof(*m))
	if err != 0 {
		return "", os.NewSyscallError("hear", err)
	}
	return string(m.text[:n-unsafe.Sizeof(m.Notice)]), nil
}

// mark says that something rare happens on this machine, or that code runs at which the search is aimed.
// Faults wait for that. The place is 0 for all that is rare.
func mark(place uint64) { syscall.Syscall(abi.Trap, abi.OpMark, uintptr(place), 0) }

// Now is the time since the run began, whatever the clock on the wall says.
func Now() time.Duration {
	ns, _, _ := syscall.Syscall(abi.Trap, abi.OpNow, 0, 0)
	return time.Duration(ns)
}

// agree compares the value of a key with what all machines of the run have. It returns where and
// when there was another one, or "".
func agree(key, value uint64) string {
	pair, where := [2]uint64{key, value}, [abi.WhereSize]byte{}
	n, _, err := syscall.Syscall(abi.Trap, abi.OpAgree, uintptr(unsafe.Pointer(&pair)), uintptr(unsafe.Pointer(&where)))
	if err == syscall.ENOSPC {
		cannotDecide("agree: the run has more than about 60,000 keys, and later ones are not compared (add an if clause that leaves out some, or lighten the load)")
	}
	if err != 0 {
		return ""
	}
	return string(where[:n])
}

func orNil(err syscall.Errno) error {
	if err == 0 {
		return nil
	}
	return err
}
