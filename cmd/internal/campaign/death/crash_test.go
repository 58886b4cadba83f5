package death

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// What the Go runtime prints, and the key that it is grouped by.
func TestCrashKey(t *testing.T) {
	for _, tt := range []struct{ name, printed, key string }{
		{"panic", `some log
panic: index out of range [5] with length 3

goroutine 19 [running]:
example.com/m.(*node).step(0xc0000b4000, {0x5, 0x6})
	/home/u/m/node.go:42 +0x1d
created by example.com/m.start in goroutine 7
	/home/u/m/node.go:10 +0x5e
exit status 2`, "panic: index out of range [N] with length N at example.com/m.(*node).step (node.go:42)"},
		{"fault below the user's code", `panic: sync: negative WaitGroup counter

goroutine 8 [running]:
sync.(*WaitGroup).Add(0xc000012345, 0xffffffffffffffff)
	/usr/local/go/src/sync/waitgroup.go:64 +0xd4
sync.(*WaitGroup).Done(...)
	/usr/local/go/src/sync/waitgroup.go:89
example.com/m.work()
	/home/u/m/work.go:7 +0x25`, "panic: sync: negative WaitGroup counter at example.com/m.work (work.go:7)"},
		{"fatal error", `fatal error: concurrent map writes

goroutine 20 [running]:
internal/runtime/maps.fatal({0x4b1234?, 0x0?})
	/usr/local/go/src/runtime/panic.go:1058 +0x18
example.com/m.put()
	/home/u/m/put.go:3 +0x25

goroutine 1 [chan receive]:
testing.(*T).Run(0xc000003a40)
	/usr/local/go/src/testing/testing.go:1751 +0x3c5`, "fatal error: concurrent map writes at example.com/m.put (put.go:3)"},
		{"a panic that was recovered and printed before", `panic: harmless, says the program
panic: real

goroutine 7 [running]:
example.com/m.f()
	/home/u/m/f.go:1 +0x1`, "panic: real at example.com/m.f (f.go:1)"},
		{"no stack", "fatal error: out of memory", "fatal error: out of memory"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := crashKey(crash.Report(tt.printed)); got != tt.key {
				t.Errorf("key %q\nwant %q", got, tt.key)
			}
		})
	}
	if r := crash.Report("PASS\n"); r != "" {
		t.Errorf("fault report of a passing test: %q", r)
	}
}

func TestSteadyTextHasNoAddresses(t *testing.T) {
	text := `panic: term 7

goroutine 19 gp=0xc000007a40 m=0 mp=0x6c1a80 [running]:
runtime/debug.Stack()
	/usr/local/go/src/runtime/debug/stack.go:26 +0x5e
github.com/ijongo/ijongo/runtime/internal/clusters/player.observe.func4({0xc000210000, 0x46})
	/home/u/runtime/internal/clusters/player/observe.go:50 +0x1f
github.com/ijongo/ijongo/runtime.Agree(0x1, {0x5, 0x6})
	/home/u/runtime/agree.go:28 +0x2a5
example.com/m.ijongo_agree(...)
	/home/u/m/0ijongo_rt.go:12
example.com/m.(*node).step(0xc0000b4000, {0x5, 0x6})
	/home/u/m/node.go:42 +0x1d
example.com/m.call(...)
	/home/u/m/node.go:43
github.com/ijongo/ijongo/runtime/internal/clusters/player.Serve(0xc0000ca000, 0x1)
	/home/u/runtime/internal/clusters/player/serve.go:232 +0xeb
testing.fRunner(0xc0000d2000, 0x1234)
	/usr/local/go/src/testing/fuzz.go:738 +0xb9
created by testing.runFuzzTests in goroutine 1
	/usr/local/go/src/testing/fuzz.go:537 +0x8d3
rax    0x0
rip    0x47a1e1
`
	want := `panic: term 7

goroutine N [running]:
example.com/m.(*node).step(...)
	/home/u/m/node.go:42 +0xN
example.com/m.call(...)
	/home/u/m/node.go:43
`
	if got := Steady(text); got != want {
		t.Errorf("steady text\n%s\nwant\n%s", got, want)
	}
}

// TestViolationElsewhere: an annotation that fails on a goroutine of its own ends the process,
// and the failure is that of the annotation all the same.
func TestViolationElsewhere(t *testing.T) {
	o := Outcome(nil, "panic: ijon: violated: always short (g.go:16:2)\n\ngoroutine 21 [running]:\nexample.com/m.check(0x3)\n\t/m/g.go:16 +0x1d\n")
	if o.Check != "always short" || o.Key != o.Check || !strings.HasPrefix(o.Text, "violated: always short (g.go:16:2)\n") {
		t.Errorf("%+v", o)
	}
}

// TestViolationWithDetail: what differs between two violations is not in their key.
func TestViolationWithDetail(t *testing.T) {
	const line = "agree leader (g.go:16:2): another value than before, by 7"
	o := Outcome(nil, symptom.ViolationPanic+line+"\n\ngoroutine 21 [running]:\nexample.com/m.check(0x3)\n\t/m/g.go:16 +0x1d\n")
	if o.Key != "agree leader" || !o.FailsWith(line) {
		t.Errorf("%+v", o)
	}
}
