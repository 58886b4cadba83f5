package fatal

import (
	"fmt"
	"os"
	"runtime/debug"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// OnPanic, deferred by a goroutine, ends the process with exit code 2 if that panics.
func OnPanic() {
	if v := recover(); v != nil {
		fmt.Fprintln(os.Stderr, &crash.Error{Detail: fmt.Sprintf("panic: %v\n\n%s", v, debug.Stack())})
		os.Exit(2)
	}
}
