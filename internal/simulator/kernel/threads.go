//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
)

// threadRows are the calls that threads of C need. The runtime has those that start and end them.
var threadRows = []row{
	{name: "futex", support: simulated, cost: 300, call: unlocked((*Kernel).callFutex)},
	{name: "getcpu", support: simulated, cost: 50, call: (*Kernel).callGetcpu},
	{name: "membarrier", support: simulated, call: fails(syscall.ENOSYS)}, // its users can do without
	{name: "get_mempolicy", support: simulated, call: fails(syscall.ENOSYS)},
	{name: "getpriority", support: simulated, call: returns(20)}, // a nice value of 0
	{name: "setpriority", support: simulated, call: returns(0)},
	{name: "sched_getscheduler", support: simulated, call: returns(0)}, // SCHED_OTHER
	{name: "sched_getparam", support: simulated, call: (*Kernel).callGetparam},
	{name: "sched_get_priority_min", support: harmless},
	{name: "sched_get_priority_max", support: harmless},
}

func (k *Kernel) callGetcpu(a Args) (int, error) {
	give(a.A, uint32(0))
	give(a.B, uint32(0))
	return 0, nil
}

func (k *Kernel) callGetparam(a Args) (int, error) {
	give(a.B, int32(0))
	return 0, nil
}

// A futex is a word of memory for which some wait.
type futex struct {
	at      uintptr
	waiting queue
	wakes   uint64
}

// The operations of futex(2), and their flags.
const (
	futexWait       = 0
	futexWake       = 1
	futexRequeue    = 3
	futexCmpRequeue = 4
	futexWaitBitset = 9
	futexWakeBitset = 10

	futexPrivate  = 128
	futexRealtime = 256
)

// callFutex wakes all who wait at an address, however few are asked for. Callers have to expect
// that, and the seed chooses who comes first.
func (k *Kernel) callFutex(a Args) (int, error) {
	n := k.net
	n.mu.Lock()
	defer n.mu.Unlock()
	switch op := int32(a.B) &^ (futexPrivate | futexRealtime); op {
	case futexWait, futexWaitBitset:
		timeout, err := timeoutAt(a.D)
		if err != nil {
			return 0, err
		}
		if op == futexWaitBitset && timeout >= 0 { // it is an instant
			now, _ := k.readClock(uintptr(bitIf(a.B&futexRealtime == 0, clockMonotonic))) // there are both clocks
			timeout = max(timeout-time.Duration(now), 0)
		}
		if *(*uint32)(pointer(a.A)) != uint32(a.C) {
			return 0, syscall.EAGAIN
		}
		return 0, n.waitAt(a.A, deadlineAfter(n.now(), timeout))
	case futexWake, futexWakeBitset, futexRequeue, futexCmpRequeue:
		return min(n.wakeAt(a.A), int(int32(a.C))), nil
	default:
		n.refuse("futex operation " + decimal(int(op)) + ", as for a mutex with priority inheritance" + caller())
		return 0, syscall.ENOSYS
	}
}

func (n *Network) futexAt(at uintptr) *futex {
	if i := slices.IndexFunc(n.futexes, func(f *futex) bool { return f.at == at }); i >= 0 {
		return n.futexes[i]
	}
	return nil
}

func (n *Network) waitAt(at uintptr, deadline instant) error {
	f := n.futexAt(at)
	if f == nil {
		f = &futex{at: at}
		n.futexes = append(n.futexes, f)
	}
	wakes := f.wakes
	f.waiting.sleep(n, deadline, 0)
	if len(f.waiting.sleepers) == 0 {
		n.futexes = without(n.futexes, f)
	}
	if f.wakes == wakes {
		return syscall.ETIMEDOUT
	}
	return nil
}

// wakeAt returns how many were waiting.
func (n *Network) wakeAt(at uintptr) int {
	f := n.futexAt(at)
	if f == nil {
		return 0
	}
	f.wakes++
	now := n.now()
	for _, w := range f.waiting.sleepers {
		w.by(n, now)
	}
	return len(f.waiting.sleepers)
}
