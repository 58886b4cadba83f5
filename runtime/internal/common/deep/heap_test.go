//go:build go1.27

package deep

import (
	"runtime"
	"testing"
)

// TestCopierFreesLargeArrays keeps one of many copies. The others share no chunk with it, or with the copier.
func TestCopierFreesLargeArrays(t *testing.T) {
	live := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	var c Copier
	var kept any
	message := any(make([]byte, 1<<20))
	before := live()
	for range 50 {
		var err error
		if kept, err = c.Copy(message); err != nil {
			t.Fatal(err)
		}
	}
	if grown := live() - before; grown > 8<<20 {
		t.Errorf("one copy of 1 MB keeps %d MB alive", grown>>20)
	}
	runtime.KeepAlive(kept)
	runtime.KeepAlive(&c)
}
