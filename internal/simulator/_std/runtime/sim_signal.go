package runtime

import (
	"internal/runtime/atomic"
	_ "unsafe"
)

// simDieOf ends a machine that has sent itself a fatal signal, with the exit code that a shell
// would report. It returns if the signal is not fatal. The real signal would leave the other
// machines waiting for their turn, or kill them too if they share the process.
//
//go:linkname simDieOf
func simDieOf(s uint32) {
	handled := signal_ignored(s) || atomic.Load(&sig.wanted[s/32])&(1<<(s&31)) != 0
	if s == _SIGKILL || !handled && sigtable[s].flags&(_SigKill|_SigThrow) != 0 {
		code := 128 + int32(s)
		runExitHooks(int(code))
		exit(code)
	}
}
