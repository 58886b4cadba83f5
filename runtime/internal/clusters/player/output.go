//go:build go1.27

package player

import (
	"strings"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// The simulator keeps the end of each machine's output in shared memory: see abi.Output.

// outputOf is for a process of the run, which has mapped all of that memory.
func outputOf(plan *abi.Plan, machine int) *abi.Output {
	return &(*abi.Shared)(unsafe.Pointer(control.HeadOf(plan))).Output[machine]
}

// tailOf returns the last lines of a process.
func tailOf(o *abi.Output) string {
	if o.Printed <= abi.TailSize {
		return string(o.Tail[:o.Printed])
	}
	at := o.Printed % abi.TailSize
	tail := string(o.Tail[at:]) + string(o.Tail[:at])
	if i := strings.IndexByte(tail, '\n'); i >= 0 && i < len(tail)-1 { // the first line is not whole
		return tail[i+1:]
	}
	return tail
}

// forgetTail is for a process that ends for a reason that is not in its output.
func forgetTail() {
	if machine, simulated := Machine(); simulated {
		plan, err := share(nil)
		must(err)
		outputOf(plan, machine).Printed = 0
	}
}

// lastMessage returns the last message of the current or latest process of a machine.
func (ms *machines) lastMessage(m int) logline.Message {
	return logline.Last(tailOf(outputOf(ms.shared, m)))
}
