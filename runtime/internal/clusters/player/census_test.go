//go:build go1.27

package player

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
)

// A census hears of every visit, nearly all of which are not the first. Outside of a simulator
// most of the time goes to the clock, which is a system call that Linux refuses.
func BenchmarkCountSite(b *testing.B) {
	r := &reporter{block: new(control.Block)}
	l := &visitLog{epoch: 1}
	reached[1][0] = 1<<64 - 1
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		r.countSite(1, l, i%64)
	}
}
