package signal

import (
	kernel "internal/syscall"
	"syscall"
)

// A signal that a simulated program sends to itself comes at once, and not by way
// of the real kernel, which chooses the moment.
func init() {
	if kernel.Machine() != nil {
		kernel.Machine().Signal = simSignal
	}
}

// simSignal reports whether the program wants to know of sig, and then tells it.
func simSignal(sig syscall.Signal) bool {
	// The caller must not block: a goroutine in Notify may stand still until the caller lets it go on.
	if !handlers.TryLock() {
		go process(sig)
		return true
	}
	wanted := handlers.ref[sig] > 0
	handlers.Unlock()
	if wanted {
		process(sig)
	}
	return wanted
}
