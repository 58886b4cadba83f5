package cluster

import (
	"errors"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// TestOwnFault has runs that end in order, as they do if machines may exit.
func TestOwnFault(t *testing.T) {
	const ours = "panic: runtime error: index out of range\n\ngoroutine 3 [running]:\n" +
		"internal/syscall.(*member).suffer(...)\n\tinternal/syscall/fate.go:30 +0x1\n"
	restart := frame(abi.RecordLifecycle, 0, 1, "start a")
	for output, want := range map[string]bool{
		panicked + restart:                   false,
		ours + restart + panicked + restart:  true,
		frame(abi.RecordPrinted, 1, 1, ours): false, // a machine has only printed it
	} {
		err := (&runner{Cluster: three()}).ownFault(nil, []byte(output))
		if errors.As(err, new(*crash.Error)) != want {
			t.Errorf("%q: got %v, want an error: %v", output, err, want)
		}
	}
}

func TestSearchWithoutRunsStops(t *testing.T) {
	r := &runner{searches: true, head: new(abi.Head), unplayed: maxUnplayed}
	if r.countInput() == nil {
		t.Error("a search that makes no runs goes on")
	}
	if r.newLive(); r.countInput() != nil {
		t.Error("a search that has begun a run stops")
	}
}
