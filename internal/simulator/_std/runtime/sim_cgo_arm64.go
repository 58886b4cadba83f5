package runtime

import "unsafe"

// Linux has no syscall user dispatch on arm64. There simTrapC refuses, and nothing calls the rest.

type simDispatch struct{ armed bool }
type simCSignals struct{}

func simTrapC() string { return "that needs amd64" }

func simCCallPC() uintptr { return 0 }
func simCIdlePC() uintptr { return 0 }
func simHostTLS() uintptr { return 0 }

func (*simCThread) push(uintptr)            {}
func (*simCThread) resume()                 {}
func (*simCThread) request() simCRequest    { return simCRequest{} }
func (*simCThread) reply(uintptr)           {}
func (*simCThread) returnFromSignal()       {}
func (*simCThread) copyContext(*simCThread) {}

func (*simCThread) handlePending()                   {}
func (*simCThread) raise(uintptr) uintptr            { return 0 }
func (*simCThread) setAction(simCRequest) uintptr    { return 0 }
func (*simCThread) setAltStack(_, _ uintptr) uintptr { return 0 }

func simHandledByC(uintptr) bool { return false }

// The real signal handler calls these.

//go:nosplit
func simTakesSignal(*uint32, *siginfo, unsafe.Pointer) bool { return false }

//go:nosplit
func simAdjustSignalStack(*m, uintptr, *gsignalStack) bool { return false }

//go:nosplit
func simForward(handler uintptr, sig uint32, info *siginfo, context unsafe.Pointer) bool {
	sigfwd(handler, sig, info, context)
	return true
}
