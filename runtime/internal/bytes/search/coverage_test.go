//go:build go1.27

package search

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// sharedCoverage is the coverage of a campaign with so many edges.
func sharedCoverage(t testing.TB, edges, workers int) *wire.Coverage {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "coverage"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	n := 0
	for _, i := range probe.Items() {
		n += len(i.Bins)
	}
	c, err := wire.CreateCoverage(f, wire.Size{Bins: n, Edges: edges, Workers: workers})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// conductCounted is conduct for a search of plain bytes that counts its runs in cover.
func conductCounted(t *testing.T, config wire.Config, fn func(*testing.T, []byte), cover *wire.Coverage) *campaign {
	config.AtOnce = true
	return conductIn(t, t, config, probe.Layout{}, fn, func(*search) {}, cover)
}

// TestCoverageIsThatOfAllRuns counts what the target itself counts, also
// without feedback, and has the first input of the bin.
func TestCoverageIsThatOfAllRuns(t *testing.T) {
	const enough = 20
	long := probe.Declare(probe.VerbCover, t.Name())
	bin := touchOf(t, t.Name(), "hit").Element
	for _, feedback := range [][]string{nil, everyChannel} {
		want := uint64(0)
		cover := sharedCoverage(t, 0, 1)
		config := wire.Config{Seed: 5, Execs: 2000, MaxLen: 64, Feedback: feedback}
		c := conductCounted(t, config, func(_ *testing.T, in []byte) {
			if len(in) > enough {
				probe.Cover(long)
				want++
			}
		}, cover)
		if got := cover.Bins(0)[bin]; got == 0 || got != want {
			t.Errorf("%v: %d hits, want %d", feedback, got, want)
		}
		firsts := 0
		for _, m := range c.Covered {
			for _, first := range m.First {
				if uint64(first) != bin {
					continue
				}
				firsts++
				if len(m.Input) <= enough || m.Name != corpus.Name(m.Input) {
					t.Errorf("%v: %s with %d bytes does not hit it", feedback, m.Name, len(m.Input))
				}
			}
		}
		if firsts != 1 {
			t.Errorf("%v: %d first inputs", feedback, firsts)
		}
	}
}

// TestAFailingRunIsCovered has a bin that no other run hits.
func TestAFailingRunIsCovered(t *testing.T) {
	never := probe.Declare(probe.VerbUnreachable, t.Name())
	bin := touchOf(t, t.Name(), "reached").Element
	cover := sharedCoverage(t, 0, 1)
	c := conductCounted(t, wire.Config{Seed: 1, Execs: 100, MaxLen: 64}, func(*testing.T, []byte) {
		probe.Unreachable(never)
	}, cover)
	if cover.Bins(0)[bin] != c.Last.Execs || len(c.Failures) != 1 {
		t.Errorf("%d hits in %d runs, %d failures", cover.Bins(0)[bin], c.Last.Execs, len(c.Failures))
	}
}

// TestWorkersClaimABinOnce lets two workers run one after the other.
func TestWorkersClaimABinOnce(t *testing.T) {
	hit := probe.Declare(probe.VerbCover, t.Name())
	bin := touchOf(t, t.Name(), "hit").Element
	cover := sharedCoverage(t, 0, 2)
	run := func(worker int) int {
		config := wire.Config{Seed: 1, Execs: 100, MaxLen: 64, Worker: worker}
		c := conductCounted(t, config, func(*testing.T, []byte) { probe.Cover(hit) }, cover)
		return len(c.Covered)
	}
	if a, b := run(0), run(1); a != 1 || b != 0 {
		t.Errorf("%d and %d first inputs", a, b)
	}
	if cover.Bins(0)[bin] != 100 || cover.Bins(1)[bin] != 100 {
		t.Error("a worker has not counted its own hits")
	}
	cover.Release(int(bin), 0)
	if run(1) != 1 {
		t.Error("a bin that was given back is not claimed again")
	}
}

// BenchmarkCampaign is whole runs of a guided search, of a thousand events
// with a sample each, one an operation.
func BenchmarkCampaign(b *testing.B) {
	for _, name := range []string{"uncovered", "covered"} {
		b.Run(name, func(b *testing.B) {
			var cover *wire.Coverage
			if name == "covered" {
				cover = sharedCoverage(b, 0, 1)
			}
			b.ReportAllocs()
			hostTest(b, func(t *testing.T) {
				before := cpuTime(b)
				b.ResetTimer()
				config := wire.Config{Seed: 1, Execs: uint64(b.N), MaxLen: 2000, Feedback: everyChannel, AtOnce: true}
				conductIn(b, t, config, clusterLayout, guided, func(*search) {}, cover)
				b.StopTimer()
				b.ReportMetric(float64(cpuTime(b)-before)/float64(b.N), "cpu-ns/op")
			})
		})
	}
}

// cpuTime is the time that this process has computed, in nanoseconds: that on
// a clock depends on what else the machine does.
func cpuTime(b *testing.B) int64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return u.Utime.Nano() + u.Stime.Nano()
}
