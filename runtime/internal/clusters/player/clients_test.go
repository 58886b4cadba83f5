//go:build go1.27

package player

import (
	"strings"
	"testing"
)

func TestOnlyLibraries(t *testing.T) {
	for functions, want := range map[string]bool{
		"m/lib.(*Conn).read m/lib.Dial.func1":                               true,
		"m/lib.f m/harness/model.g":                                         true, // another package
		"m/lib.f m/harness.FuzzX.func1.2 m/lib.(*Conn).read":                false,
		"m/harness.callback m/lib.(*Conn).read":                             false,
		"m/lib.Get ~/workload.(*driver).do ~/internal/clusters/player.work": false,
		"m/lib.f ...12 m/lib.g":                                             false,
	} {
		trace := "goroutine 7 [running]:\n"
		for f := range strings.FieldsSeq("~/internal/clusters/player.inLibrary ~.Reach " + functions) {
			trace += strings.Replace(f, "~", ownModule, 1) + "()\n\t/src/m/harness.go:1 +0x1\n"
		}
		trace += "created by m/harness.FuzzX in goroutine 1\n\t/src/x.go:1 +0x1\n"
		if got := onlyLibraries([]byte(trace), []string{"m/harness"}); got != want {
			t.Errorf("%s: got %v", functions, got)
		}
	}
}

func TestInLibraryDoesNotAllocate(t *testing.T) {
	if n := testing.AllocsPerRun(10, func() { inLibrary() }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}
