package death

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestOutOfMemoryIsToldFromOtherFaults has the words of the Go runtime for it.
func TestOutOfMemoryIsToldFromOtherFaults(t *testing.T) {
	const stack = "\n\nruntime stack:\nruntime.throw({0x4d8d8a?, 0x2c3c?})\n\t/go/panic.go:1229 +0x48\n\n" +
		"goroutine 7 gp=0x30f2073c01e0 m=0 mp=0x5a06c0 [running]:\nruntime.mallocgc(0x64, 0x4b8d20, 0x1)\n\t/go/malloc.go:1156 +0xd3\n" +
		"example.com/m.grow(...)\n\t/m/m.go:7 +0x1d\n"
	for line, want := range map[string]wire.Ending{
		"fatal error: runtime: out of memory":                       wire.Memory,
		"fatal error: runtime: cannot allocate memory":              wire.Memory,
		"fatal error: out of memory allocating heap arena metadata": wire.Memory,
		"fatal error: out of memory (stackalloc)":                   wire.Memory,
		"SIGSEGV: segmentation violation\nPC=0x42d2ab m=0 sigcode=1 addr=0x0\n\n" +
			"goroutine 0 gp=0x5a0000 m=0 mp=0x5a06c0 [idle]:\nruntime.(*spanQueue).tryDrain(...)": wire.Memory,
		"panic: cannot allocate memory for the cluster":                 wire.Crash,
		"fatal error: all goroutines are asleep - deadlock! no memory?": wire.Crash,
	} {
		o := Outcome(nil, line+stack)
		if o.Ending != want {
			t.Errorf("%s: %s", line, o.Ending)
		}
		if o.Ending == wire.Memory && o.Key != "out of memory in example.com/m.grow" {
			t.Errorf("%s: key %s", line, o.Key)
		}
	}
}
