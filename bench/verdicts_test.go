package main

import (
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// prepareCommand changes to the root of the repository, and builds the command into a temporary directory.
func prepareCommand(t *testing.T) (dir, ijongo string) {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("searches simulated clusters")
	}
	dir = t.TempDir()
	t.Chdir("..")
	ijongo, err := buildCommand(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return dir, ijongo
}

// TestVerdicts_Slow searches a few draws. TestLongVerdicts searches any number.
func TestVerdicts_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	checkVerdicts(t, 1, 9)
}

// checkVerdicts searches n draws, beginning with a number. A search has to fail if its server has a bug, and to pass
// if it has none, whatever harmless traits it has.
func checkVerdicts(t *testing.T, from, n int) {
	dir, ijongo := prepareCommand(t)
	module := filepath.Join(dir, "verdicts")
	if err := writeModule(module, verdictSource); err != nil {
		t.Fatal(err)
	}
	var draws []*sample
	for i := range n {
		draws = append(draws, newDraw(from+i))
	}
	const batch = 30 // draws that share a build
	for some := range slices.Chunk(draws, batch) {
		p, err := writeDraws(module, some)
		if err != nil {
			t.Fatal(err)
		}
		endings, err := p.search(t.Context(), ijongo, "off")
		if err != nil {
			t.Fatal(err)
		}
		for i, d := range some {
			want := exitPassed
			if d.bug != "" {
				want = exitFailed
			}
			if e := endings[i]; e.code != want {
				t.Errorf("draw %d, with %d machines and %v: exit code %d, want %d\n%s", d.Number, d.Machines, d.Words, e.code, want, e.output)
			}
		}
	}
}
