//go:build go1.27

package run

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// A Panic is a recovered panic with its stack. If another goroutine panics with it, the failure is still reported at
// the original position.
type Panic struct {
	Value   any
	Callers []uintptr
	Stack   []byte
}

// PanicOf adds the current stack to a recovered value. Call it before the frames that have panicked are unwound.
func PanicOf(value any) *Panic {
	if p, ok := value.(*Panic); ok {
		return p
	}
	return &Panic{Value: value, Callers: Callers(), Stack: debug.Stack()}
}

func (p *Panic) Error() string { return fmt.Sprintf("%v\n\n%s", p.Value, p.Stack) }

// Callers returns the stack of its caller.
func Callers() []uintptr {
	pcs := make([]uintptr, 128)
	return pcs[:runtime.Callers(2, pcs)]
}
