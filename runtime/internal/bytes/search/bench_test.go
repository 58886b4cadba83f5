//go:build go1.27

package search

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// counters makes n counters of which one in eight is hit.
func testCounters(n int) []byte {
	c := make([]byte, n)
	for i := 0; i < n; i += 8 {
		c[i] = byte(i)
	}
	return c
}

// BenchmarkEdges compares 16384 counters with those seen before: all of them
// zero, and one in eight hit.
func BenchmarkEdges(b *testing.B) {
	const n = 1 << 14
	for name, counters := range map[string][]byte{"zero": make([]byte, n), "eighth": testCounters(n)} {
		b.Run(name, func(b *testing.B) {
			s := idle(n)
			s.Feedback.Counters = counters
			s.look(&s.now)
			b.ReportAllocs()
			for i := 0; i < b.N; i++ {
				var n news
				if s.seen.edges.look(&s.Feedback, &n); n.finds != 0 {
					b.Fatal("new")
				}
			}
		})
	}
}

// BenchmarkLook compares the feedback of one run, some hundred elements, with
// what has been seen.
func BenchmarkLook(b *testing.B) {
	probe.Enable()
	probe.Begin(1)
	in := make([]byte, 2000)
	mutate.NewRNG(1, 0, 0).Fill(in)
	machine(nil, in)
	probe.End()
	s, counters := idle(1<<10), testCounters(1<<10)
	s.Feedback.Read(counters)
	s.look(&s.now)
	b.ReportMetric(float64(len(s.Feedback.Maps[probe.Values])+len(s.Feedback.Maps[probe.Pairs])), "elements")
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		s.Feedback.Read(counters)
		if s.look(&s.now).any() {
			b.Fatal("new")
		}
	}
}

// BenchmarkEmptyTarget is whole runs of a search on a function that does
// nothing, one an operation.
func BenchmarkEmptyTarget(b *testing.B) {
	for _, c := range []struct {
		name     string
		feedback []string
	}{{"random", nil}, {"guided", everyChannel}} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			hostTest(b, func(t *testing.T) {
				b.ResetTimer()
				conduct(b, t, wire.Config{Seed: 1, Execs: uint64(b.N), MaxLen: 64, Feedback: c.feedback}, probe.Layout{}, func(*testing.T, []byte) {})
				b.StopTimer()
			})
		})
	}
}

// hostTest gives a benchmark a test to make runs in.
func hostTest(b *testing.B, f func(*testing.T)) {
	ok := testing.RunTests(func(string, string) (bool, error) { return true, nil }, []testing.InternalTest{{Name: "host", F: f}})
	if !ok {
		b.Fatal("the host failed")
	}
}

// BenchmarkCharge books a run of a variant of the first entry of a corpus, which
// was kept for a hundred annotations.
func BenchmarkCharge(b *testing.B) {
	n := newNotes(feedback.NewNotes(""), channels{channelMax: true})
	n.keep(false)
	for k := range 100 {
		n.because(probe.Declare(probe.VerbMax, fmt.Sprint("charged ", k)))
	}
	n.kept()
	n.ancestry.from(n.ancestry.current(), anyReason)
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		n.charge(1, false)
	}
}
