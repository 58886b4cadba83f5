package harness

import (
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
)

// history numbers the operations of clients, in a run whose script asks for them. In any other
// run these functions make no call and allocate nothing.
var history struct {
	wanted bool
	latest Invocation
}

// An Invocation is an operation that has begun.
type Invocation int32

// Invoke records that an operation begins at a machine. The first word of what is its kind.
func Invoke(what, machine string) Invocation {
	if history.wanted {
		history.latest++
		recordAside(abi.Record{Kind: control.RecordInvoked, Step: int32(history.latest)}, machine, what)
	}
	return history.latest
}

// Complete records how the operation has ended. The latest line of the harness has to be the one
// that tells a reader.
func (i Invocation) Complete(how control.Completion) {
	if history.wanted {
		recordAside(abi.Record{Kind: control.RecordCompleted, Step: int32(i), Count: uint32(how)}, "", "")
	}
}

// Supersede is the first call of a move that reports its own operations. Those replace it.
func Supersede() { history.latest.Complete(control.Superseded) }

func recordAside(r abi.Record, name, text string) { aside(func() { record(r, name, text) }) }
