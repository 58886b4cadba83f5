package run

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// A Panic is a panic with its stack. Another goroutine can panic with it, and the failure keeps its place.
type Panic struct {
	Value   interface{}
	Callers []uintptr
	Stack   []byte
}

// PanicOf returns the panic with a value. Call it while the frames that have panicked are still there.
func PanicOf(value interface{}) *Panic {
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
