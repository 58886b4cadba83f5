package process

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestOutputKeepsBothEnds(t *testing.T) {
	var o Output
	o.Write([]byte("first "))
	for range 100 {
		o.Write([]byte(strings.Repeat("x", 1000)))
	}
	o.Write([]byte(" last"))
	got := o.String()
	if !strings.HasPrefix(got, "first x") || !strings.HasSuffix(got, "x last") {
		t.Errorf("output begins %q and ends %q", got[:10], got[len(got)-10:])
	}
	if !strings.Contains(got, "[... 34475 bytes left out ...]") {
		t.Errorf("nothing says what is missing in %d bytes", len(got))
	}
	var short Output
	short.Write([]byte("short"))
	if short.String() != "short" {
		t.Errorf("short output is %q", short.String())
	}
}

// A stall counts ticks: one and the same run for the whole timeout.
func TestStall(t *testing.T) {
	shared, err := wire.CreateShared(t.TempDir() + "/shared")
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	s := newStall(200*time.Millisecond, 0) // 20 ticks
	ticks := func(n int) (stalled bool) {
		for range n {
			stalled = s.tick(shared)
		}
		return stalled
	}
	if ticks(100) {
		t.Error("a target without a run hangs")
	}
	shared.Start(nil, nil)
	if ticks(20) {
		t.Error("hangs before the timeout")
	}
	shared.Finish()
	shared.Start(nil, nil)
	if ticks(20) {
		t.Error("the next run inherits the ticks of the one before")
	}
	if !ticks(1) {
		t.Error("does not hang after the timeout")
	}
}
