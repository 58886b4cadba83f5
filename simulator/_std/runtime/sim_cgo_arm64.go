package runtime

// Linux has no syscall user dispatch on arm64. There simTrapC refuses, and nothing calls the rest.

type simDispatch struct{ armed bool }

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
