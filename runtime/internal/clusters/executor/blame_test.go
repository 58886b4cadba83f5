//go:build go1.27

package executor

import (
	"errors"
	"testing"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// TestOwnFault has runs that end in order, as they do if machines may exit.
func TestOwnFault(t *testing.T) {
	const ours = "panic: runtime error: index out of range\n\ngoroutine 3 [running]:\n" +
		"internal/syscall.(*member).suffer(...)\n\tinternal/syscall/fate.go:30 +0x1\n"
	const panicked = "panic: torn\n\ngoroutine 1 [running]:\nmain.main()\n\tmain.go:7\n"
	restart := printedRecord("start a")
	for output, want := range map[string]bool{
		panicked + restart:                  false,
		ours + restart + panicked + restart: true,
		printedRecord(ours):                 false, // a machine has only printed it
	} {
		err := (&Executor{}).ownFault(nil, []byte(output))
		if errors.As(err, new(*crash.Error)) != want {
			t.Errorf("%q: got %v, want an error: %v", output, err, want)
		}
	}
}

func TestSearchWithoutRunsStops(t *testing.T) {
	r := &Executor{searches: true, head: new(abi.Head), unplayed: maxUnplayed, request: &run.Request{Alive: func([]byte) {}}}
	if r.countInput() == nil {
		t.Error("a search that makes no runs goes on")
	}
	if r.newExecution(); r.countInput() != nil {
		t.Error("a search that has begun a run stops")
	}
}

func printedRecord(text string) string {
	r := abi.Record{Kind: abi.RecordPrinted, Machine: 1, TextSize: uint32(len(text))}
	copy(r.Mark[:], abi.RecordMark)
	return string((*[unsafe.Sizeof(r)]byte)(unsafe.Pointer(&r))[:]) + text
}
