//go:build linux

package kernel

import (
	"strconv"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A guard makes sure that no process outlives the program that has started it.
//
// Each child gets a random number, the tag, as its limit on file locks, which Linux ignores. All
// its descendants inherit that, also those that leave its session, lose their parent or clear
// their environment. A program that ends in order kills the processes with its tag. For one that
// crashes or is killed, the guard's own process does: it waits for the end of a pipe.
type guard struct {
	tag   uint64 // 0 if the limit is too low for one: then only the children themselves are killed
	limit syscall.Rlimit
	pid   int
	pipe  int
}

const rlimitLocks = 10

// start draws the tag, has the jail give it to children, and starts this program as a guard.
func (g *guard) start(j *jail, start starter) error {
	if _, err := raw(Args{Trap: syscall.SYS_PRLIMIT64, B: rlimitLocks, D: heapAddress(&g.limit)}); err != nil {
		return err
	}
	if _, err := raw(Args{Trap: sysGetrandom, A: heapAddress(&g.limit.Cur), B: 8}); err != nil {
		return err
	}
	g.limit.Cur = 1<<62 | g.limit.Cur>>2 // always 19 digits, which take the same memory
	if g.limit.Cur > g.limit.Max {
		return nil
	}
	r, w, err := realPipe()
	if err != nil {
		return err
	}
	defer closeRaw(r)
	g.pid, err = start("/proc/self/exe", []string{"ijongo-guard"}, &syscall.ProcAttr{
		Dir: "/", Env: append(environment(syscall.Environ()), abi.EnvGuard+"="+strconv.FormatUint(g.limit.Cur, 10)),
		Files: []uintptr{uintptr(r)}, Sys: &syscall.SysProcAttr{Setsid: true},
	})
	if err != nil {
		closeRaw(w)
		return err
	}
	g.tag, g.pipe = g.limit.Cur, w
	j.calls = append(j.calls, Args{Trap: syscall.SYS_PRLIMIT64, B: rlimitLocks, C: heapAddress(&g.limit)})
	return nil
}

// stop ends the process of the guard, which has nothing left to do.
func (g *guard) stop() {
	if g.pid != 0 {
		killAndReap(g.pid)
		closeRaw(g.pipe)
	}
}

// A process that was started as a guard is one before any package of the program that could
// have an effect is initialized.
func init() {
	text, ok := syscall.Getenv(abi.EnvGuard)
	if !ok {
		return
	}
	tag, err := strconv.ParseUint(text, 10, 64)
	if err != nil || tag>>62 != 1 {
		println("ijongo:", abi.EnvGuard, "is for the simulator itself (unset it)")
		syscall.Exit(2)
	}
	for err = syscall.EINTR; err == syscall.EINTR; {
		_, err = syscall.Read(0, make([]byte, 1))
	}
	new(procfs).killAll(tag)
	syscall.Exit(0)
}
