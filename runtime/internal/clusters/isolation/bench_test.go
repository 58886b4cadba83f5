//go:build go1.27 && (linux || darwin)

package isolation

import (
	"fmt"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

// BenchmarkCheck reports the CPU seconds of a check, those of the garbage collector included.
func BenchmarkCheck(b *testing.B) {
	for _, load := range loads {
		for _, kind := range []Kind{Append, Write} {
			for _, n := range []int{100_000, 1_000_000} {
				b.Run(fmt.Sprintf("%s/%s/%d", load.name, kindNames[kind], n), func(b *testing.B) {
					h := load.history(kind, n)
					for _, level := range allLevels {
						b.Run(strings.ReplaceAll(level.String(), " ", "-"), func(b *testing.B) { benchmark(b, h, level, load.violates(level)) })
					}
				})
			}
		}
	}
}

func benchmark(b *testing.B, h []Txn, level Level, anomalous bool) {
	runtime.GC()
	b.ReportAllocs()
	b.ResetTimer()
	start := cpuTime(b)
	for i := 0; i < b.N; i++ {
		if a := Check(h, level); (a != nil) != anomalous {
			b.Fatal(text(a))
		}
	}
	b.ReportMetric((cpuTime(b)-start).Seconds()/float64(b.N), "cpu-s/op")
}

func cpuTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
