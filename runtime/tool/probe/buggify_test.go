//go:build go1.27

package probe

import (
	"strings"
	"testing"
)

// firings returns the choices of 400 visits in a run.
func firings(id ID, seed uint64) (counts [3]int) {
	Begin(seed)
	defer End()
	for range 400 {
		counts[Buggify(id, 7, "n = 0", "n = 1")]++
	}
	return counts
}

func TestBuggify(t *testing.T) {
	id := Declare(VerbBuggify, "tiny")
	Enable()
	defer disable()
	runs, fired := 0, [3]int{}
	for seed := range uint64(400) {
		counts := firings(id, seed)
		if counts != firings(id, seed) {
			t.Fatalf("seed %d does not repeat", seed)
		}
		if counts[0] < 400 {
			runs, fired = runs+1, [3]int{fired[0] + counts[0], fired[1] + counts[1], fired[2] + counts[2]}
		}
	}
	if runs < 70 || runs > 130 || fired[1] < 45*runs || fired[1] > 55*runs || fired[2] < 45*runs || fired[2] > 55*runs {
		t.Errorf("enabled in %d of 400 runs, with choices %v", runs, fired)
	}
	disable()
	for seed := range uint64(20) {
		if counts := firings(id, seed); counts[0] != 400 {
			t.Fatalf("without an engine: %v", counts)
		}
	}
}

func TestBuggifyInTimeline(t *testing.T) {
	id := Declare(VerbBuggify, "tiny")
	Run{}.Simulate(&World{Seed: func() uint64 { return 1 }, Instant: func() uint64 { return 0 }, Awaits: func(name string) bool { return name == "tiny" }})
	defer Run{}.Simulate(nil)
	var lines []string
	Trace(func(line string) { lines = append(lines, line) })
	defer Trace(nil)
	var counts [3]int
	visits, _ := underObserver(func() { counts = firings(id, 0) })
	if len(visits) != counts[1]+counts[2] || len(lines) != maxShown || !strings.HasPrefix(lines[0], "    ijon buggify tiny: n = ") {
		t.Errorf("choices %v, %d visits, timeline %q", counts, len(visits), lines)
	}
}

func BenchmarkBuggify(b *testing.B) {
	id := Declare(VerbBuggify, "bench")
	enabled(b)
	for i := 0; i < b.N; i++ {
		Buggify(id, uint64(i), "n = 0", "n = 1")
	}
}
