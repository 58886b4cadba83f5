//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestSecondRunsHaveATenth: not so many runs are made twice as bring something,
// and of all cells that were gone to the prefix has been seen to lead there.
func TestSecondRunsHaveATenth(t *testing.T) {
	dir := t.TempDir()
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 2000, MaxLen: 400, Corpus: dir, Queue: "w0", Feedback: everyChannel}, clusterLayout, guided)
	s := c.search
	if s.checking == 0 || s.checking > 1.2*s.total/checkEvery {
		t.Errorf("second runs cost %.0f of %.0f", s.checking, s.total)
	}
	if c.Last.Checked != c.Last.Equal {
		t.Errorf("%d checked, %d equal", c.Last.Checked, c.Last.Equal)
	}
	unverified := 0
	for _, cell := range s.seen.archive.cells {
		if cell.unverified {
			unverified++
			if cell.picks > 0 {
				t.Errorf("%d picks of a cell that is not verified", cell.picks)
			}
		}
	}
	t.Logf("%d of %d cells are not verified", unverified, len(s.seen.archive.cells))
	entries, err := corpus.Files(dir, "w0")
	if err != nil || len(entries) != c.Last.Corpus {
		t.Errorf("%d entries on disk, %d in memory, %v", len(entries), c.Last.Corpus, err)
	}
}

// TestAFalseBeliefIsGivenUp: cells that come by chance are barred when a run
// that goes back to them does not find them, and none is in the corpus.
func TestAFalseBeliefIsGivenUp(t *testing.T) {
	noise := mutate.NewRNG(testseed.Of(7), 0, 0)
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 2000, MaxLen: 400, Feedback: []string{"archive"}}, clusterLayout, func(_ *testing.T, in []byte) {
		play(in, func(c *cluster, n int) {
			at := c.sample(n)
			at[pTail] = noise.Intn(points[pTail].bins)
			guiding.Sample(uint64(n), 0, at[:]...)
		})
	})
	if c.Last.Equal >= c.Last.Checked || len(c.Last.Unstable) == 0 {
		t.Errorf("%d of %d equal; %v", c.Last.Equal, c.Last.Checked, c.Last.Unstable)
	}
	for _, cell := range c.search.seen.archive.cells {
		if (cell.input == nil) != (c.search.seen.archive.index[cell.element] == barred) {
			t.Error("a cell has a prefix and is barred, or neither")
		}
	}
}

// TestWhatComesAtRestIsNoCell: an input that goes on does not lead to what the
// harness does after the last event. It is kept as it is.
func TestWhatComesAtRestIsNoCell(t *testing.T) {
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 500, MaxLen: 100, Feedback: everyChannel}, clusterLayout, func(_ *testing.T, in []byte) {
		var last cluster
		play(in, func(c *cluster, n int) { last = *c })
		at := last.sample(0)
		guiding.Sample(0, 0, at[:]...)
	})
	if n := len(c.search.seen.archive.cells); n > 0 {
		t.Errorf("%d cells", n)
	}
	if c.Last.Corpus == 0 || c.Last.Checked != c.Last.Equal {
		t.Errorf("%d entries, %d of %d equal", c.Last.Corpus, c.Last.Equal, c.Last.Checked)
	}
}

// TestBytesAreAlwaysChecked: a continuation of mere bytes need not come by where
// they led, and is no second run.
func TestBytesAreAlwaysChecked(t *testing.T) {
	id := probe.Declare(probe.VerbSet, "length of bytes")
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 3000, MaxLen: 64, Feedback: everyChannel}, probe.Layout{}, func(_ *testing.T, in []byte) {
		probe.Set(id, probe.HashInt(probe.Hash, int64(len(in))))
	})
	if c.Last.Checked == 0 || c.Last.Checked != c.Last.Equal || len(c.Last.Unstable) > 0 {
		t.Errorf("%d of %d equal; %v", c.Last.Equal, c.Last.Checked, c.Last.Unstable)
	}
}
