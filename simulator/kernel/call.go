//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// Call makes a system call. Done is false if the kernel has no part in it and
// the real one is to be made.
func (k *Kernel) Call(a Args) (r uintptr, errno syscall.Errno, done bool) {
	if a.Trap >= uintptr(len(costs)) || costs[a.Trap] == 0 {
		k.net.leak("system call " + decimal(int(a.Trap)))
		return 0, 0, false
	}
	k.net.spend(costs[a.Trap])
	var n int
	var err error
	if Simulated(int(a.A)) {
		n, err = k.socketCall(a)
	} else if call := hostCalls[a.Trap]; call != nil {
		k.files.Lock()
		n, err = call(k, a)
		k.files.Unlock()
		if d := k.files.disk; d != nil && d.rare {
			if d.rare = false; k.Rare != nil {
				k.Rare()
			}
		}
	} else {
		return 0, 0, false
	}
	switch err {
	case nil:
		return uintptr(n), 0, true
	case errPass:
		return 0, 0, false
	}
	return ^uintptr(0), err.(syscall.Errno), true
}

func (k *Kernel) socketCall(a Args) (int, error) {
	call := socketCalls[a.Trap]
	if call == nil {
		k.net.refuse("system call " + decimal(int(a.Trap)) + " on a socket or pipe")
		return 0, syscall.ENOSYS
	}
	return call(k, a)
}

// sleep lets others run for d. The files are locked, except meanwhile.
func (f *files) sleep(d time.Duration) {
	f.Unlock()
	time.Sleep(d)
	f.Lock()
}

func (n *Network) spend(d time.Duration) {
	if n.Spend != nil {
		n.Spend(d)
	}
}
