//go:build linux

package kernel

import (
	"runtime"
	"syscall"
	"testing"
	"time"
	"unsafe"
)

// TestSelectOnSmallDescriptors uses a pipe as C does.
func TestSelectOnSmallDescriptors(t *testing.T) {
	run(t, "pipe", func(t *testing.T, k *Kernel) {
		ends, set, timeout := new([2]int32), new(syscall.FdSet), &syscall.Timespec{Sec: 3}
		defer runtime.KeepAlive(timeout)
		pipe := Args{Trap: syscall.SYS_PIPE2, A: heapAddress(ends)}
		must[int](t)(k.perform(pipe))
		must[int](t)(k.narrowResult(pipe, 0))
		if max(ends[0], ends[1]) >= int32(8*unsafe.Sizeof(*set)) {
			t.Fatalf("%d do not fit into an fd_set", *ends)
		}
		wait := func() int {
			set.Bits[ends[0]/64] = 1 << (ends[0] % 64)
			return must[int](t)(k.perform(Args{Trap: syscall.SYS_PSELECT6, A: uintptr(ends[0] + 1), B: heapAddress(set), E: heapAddress(timeout)}))
		}
		began := time.Now()
		check(t, "ready", wait(), 0)
		check(t, "waited", time.Since(began), 3*time.Second)
		check(t, "set", *set, syscall.FdSet{})
		must[int](t)(k.perform(Args{Trap: syscall.SYS_CLOSE, A: uintptr(ends[1])}))
		check(t, "ready at the end", wait(), 1)
		must[int](t)(k.perform(Args{Trap: syscall.SYS_CLOSE, A: uintptr(ends[0])}))
	})
}
