//go:build go1.27

package worker

import (
	"os"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// coverage counts what all runs of a worker have hit, in memory that it shares
// with its campaign. It is a record and guides nothing.
type coverage struct {
	shared *wire.Coverage // nil if there is none
	worker int
	bins   []uint64 // hits of each
	edges  []uint64 // runs that took each
	hit    []uint32 // bins that the run in hand hit
	first  []uint32 // and those of them that it is the first to hit

	newEdges, newBins []uint32 // of the run in hand, which no earlier run of this worker has reached
}

// openCoverage maps the file that the campaign has handed over. It returns nil if there is none.
func openCoverage(config wire.Config) (*wire.Coverage, error) {
	if config.Cover == nil {
		return nil, nil
	}
	f := os.NewFile(wire.CovFD, "coverage")
	defer f.Close() // the mapping stays
	return wire.MapCoverage(f, *config.Cover)
}

func newCoverage(shared *wire.Coverage, worker int) *coverage {
	if shared == nil {
		return new(coverage)
	}
	return &coverage{shared: shared, worker: worker, bins: shared.Bins(worker), edges: shared.Edges(worker)}
}

// add adds a run, and reports whether it is the first to hit some bin.
func (c *coverage) add(f *feedback.Run) (first bool) {
	c.newEdges = c.newEdges[:0]
	c.newBins = c.newBins[:0]
	c.take(f.Counters)
	return c.count(f)
}

// count is add for bins. What was declared since the campaign began is left out.
func (c *coverage) count(f *feedback.Run) (first bool) {
	c.hit, c.first = c.hit[:0], c.first[:0]
	for _, t := range f.Maps[probe.Bins] {
		if int(t.Element) >= len(c.bins) {
			continue
		}
		bin := uint32(t.Element)
		if c.bins[bin] == 0 {
			c.newBins = append(c.newBins, bin)
		}
		c.bins[bin] += t.Value
		c.hit = append(c.hit, bin)
		if c.shared.Claim(bin, c.worker) {
			c.first = append(c.first, bin)
		}
	}
	return len(c.first) > 0
}

// take adds the edges of a run.
func (c *coverage) take(counters []byte) {
	if len(c.edges) < len(counters) {
		return
	}
	for at := range feedback.Counted(counters) {
		if c.edges[at]++; c.edges[at] == 1 {
			c.newEdges = append(c.newEdges, uint32(at))
		}
	}
}

// CoverUntil makes [Worker.ReportCovered] report only the bins that the latest run had hit after its first n units.
func (w *Worker) CoverUntil(n int) {
	c := w.cover
	c.hit, c.first = c.hit[:0], c.first[:0]
	for _, t := range w.Feedback.Maps[probe.Bins] {
		if int(t.Element) < len(c.bins) && int(t.Event) < n {
			c.hit = append(c.hit, uint32(t.Element))
		}
	}
}

// covered is what the run in hand covers, a run of input after that many others.
func (c *coverage) covered(input []byte, runs uint64) *wire.Covered {
	slices.Sort(c.hit)
	all := &wire.Covered{Name: corpus.Name(input), Bins: c.hit, First: c.first, Runs: runs}
	if len(c.first) > 0 {
		all.Input = input
	}
	return all
}
