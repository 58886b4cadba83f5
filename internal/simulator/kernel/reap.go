//go:build linux

package kernel

import "syscall"

// Whom waitid waits for.
const (
	pAll = iota
	pPID
	pPGID
)

// await returns a child of which there is something to report by the options of waitid, or nil
// if there is none and they say not to wait. The files are locked, except meanwhile.
func (k *Kernel) await(kind uintptr, id int, options uintptr) (*child, error) {
	if kind == pPGID && id == 0 {
		id = k.pid
	}
	for f := k.family; ; f.changed.Wait() {
		err := error(syscall.ECHILD)
		for _, c := range f.all() {
			if c.reaped || kind == pPID && c.pid != id || kind == pPGID && k.seenID(syscall.SYS_GETPGID, c.real) != id {
				continue
			}
			if err = nil; c.reports(options) {
				return c, nil
			}
		}
		if err != nil || options&syscall.WNOHANG != 0 {
			return nil, err
		}
	}
}

// reports reports whether the child has ended, stopped or continued, as far as the options ask.
func (c *child) reports(options uintptr) bool {
	if c.exited {
		return c.ended && options&syscall.WEXITED != 0
	}
	if options &= syscall.WSTOPPED | syscall.WCONTINUED; options == 0 {
		return false
	}
	code, _ := c.procfs.peek(c.real, options) // it has exited, which the next look will see
	return code != 0
}

func (k *Kernel) callWait4(a Args) (int, error) {
	kind, id := uintptr(pPID), int(int32(a.A))
	if id == -1 {
		kind = pAll
	} else if id <= 0 {
		kind, id = pPGID, -id
	}
	c, err := k.await(kind, id, a.C|syscall.WEXITED)
	if c == nil {
		return 0, err
	}
	if _, err := raw(Args{Trap: syscall.SYS_WAIT4, A: uintptr(c.real), B: a.B, C: a.C | syscall.WNOHANG}); err != nil {
		return 0, err
	}
	if _, err := c.procfs.peek(c.real, syscall.WEXITED); err != nil {
		c.exited, c.reaped = true, true
	}
	giveChildUsage(a.D)
	return c.pid, nil
}

// callWaitid is how package os waits before it calls wait4.
func (k *Kernel) callWaitid(a Args) (int, error) {
	if a.A > pPGID || a.D&(syscall.WEXITED|syscall.WSTOPPED|syscall.WCONTINUED) == 0 {
		return 0, syscall.EINVAL
	}
	c, err := k.await(a.A, int(int32(a.B)), a.D)
	if err != nil {
		return 0, err
	}
	var info siginfo
	if c != nil {
		options := a.D | syscall.WNOHANG
		if !c.ended {
			options &^= syscall.WEXITED
		}
		if _, err := raw(Args{Trap: syscall.SYS_WAITID, A: pPID, B: uintptr(c.real), C: heapAddress(&c.procfs.info), D: options}); err != nil {
			return 0, err
		}
		c.reaped = c.ended && a.D&syscall.WNOWAIT == 0
		info = c.procfs.info
		info.pid, info.times = int32(c.pid), [2]int64{}
		giveChildUsage(a.E)
	}
	if a.C != 0 {
		*(*siginfo)(pointer(a.C)) = info
	}
	return 0, nil
}

// giveChildUsage stores what a child has used, which has to be the same in each run.
func giveChildUsage(p uintptr) {
	give(p, syscall.Rusage{Utime: syscall.NsecToTimeval(int64(childTakes))})
}
