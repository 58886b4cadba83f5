//go:build go1.27

package player

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// awaitingAnother returns a reporter that knows the stack 1, and whose step waits for other callers.
func awaitingAnother() *reporter {
	r := &reporter{plan: new(abi.Plan), block: new(control.Block), stacks: map[uint64]string{1: "wal.sync from kv.save call 2"}}
	r.plan.Trigger.Name = monitor.Key(monitor.CallersName(abi.DiskCalls[0]))
	r.block.Script.Steps[0].Callers.Set("wal.sync from kv.save call 3")
	return r
}

func TestKnownStackAllocatesNothing(t *testing.T) {
	r := awaitingAnother()
	if n := testing.AllocsPerRun(10, func() { r.diskCall(0, 1) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

// A replay would stop at a call with further callers, so after one the shorter stack cannot claim the step.
func TestCallsThatATriggerWouldCount(t *testing.T) {
	r := awaitingAnother()
	r.diskCall(0, 1)
	for _, c := range []struct {
		step    int
		callers string
		want    bool
	}{{0, "wal.sync", true}, {0, "wal.sync from kv.put", false}, {1, "wal.sync", false}} {
		if got := r.block.Values.MatchedDuring(c.step, r.plan.Trigger.Name, c.callers); got != c.want {
			t.Errorf("MatchedDuring(%d, %q) = %v", c.step, c.callers, got)
		}
	}
}

func TestEachDiskCallHasATopic(t *testing.T) {
	for _, call := range abi.DiskCalls {
		if got := monitor.CallOf(monitor.CallersName(call)); got != call {
			t.Errorf("the topic of %s is that of %q", call, got)
		}
	}
}

func BenchmarkDiskCall(b *testing.B) {
	r := awaitingAnother()
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		r.diskCall(0, 1)
	}
}
