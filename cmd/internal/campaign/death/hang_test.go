package death

import "testing"

func TestStacksOfRun(t *testing.T) {
	const holder = `
goroutine 8 gp=0xc0 m=nil [chan send]:
example.com/m.hold()
	/m/m.go:9 +0x1d fp=0xc1 sp=0xc2 pc=0x47
`
	const dump = `SIGQUIT: quit

goroutine 7 gp=0xc0 m=nil [chan receive]:
github.com/ijongo/ijongo/runtime/tool/worker.(*runner).loop(0xc0)
	/ijongo/fuzz/runner.go:70 +0x5e
example.com/m.FuzzNode(0xc0)
	/m/m_test.go:5 +0x1d
` + holder + holder + `
goroutine 9 gp=0xc0 m=nil [sync.Mutex.Lock]:
runtime.gopark(0x0?)
	/go/src/runtime/proc.go:460 +0xce
example.com/m.Step(0xc0)
	/m/m.go:4 +0x1d
github.com/ijongo/ijongo/runtime/tool/worker.(*runner).invoke(0xc0)
	/ijongo/fuzz/runner.go:152 +0x5e
`
	const want = `goroutine N [sync.Mutex.Lock]:
example.com/m.Step(...)
	/m/m.go:4

goroutine N [chan send]:
example.com/m.hold(...)
	/m/m.go:9
`
	if got := stacksOfRun(dump); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
