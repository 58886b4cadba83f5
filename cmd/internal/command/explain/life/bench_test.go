package life

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// BenchmarkOf has 2,000 values, each of which is followed by a read of all: 10 MB of messages.
func BenchmarkOf(b *testing.B) {
	r := newRun()
	var all strings.Builder
	for i := range 2000 {
		v := fmt.Sprint("v", i+1)
		r.begin(v, map[bool]wire.Fate{true: wire.Lost}[i%50 == 0])
		r.deliver(clients, "a", line(v))
		r.write("log", line(v))
		r.sync("log")
		all.WriteString(v + " ")
		r.deliver("a", clients, all.String())
	}
	b.ReportAllocs()
	for b.Loop() {
		Of(&r.Journal)
	}
}
