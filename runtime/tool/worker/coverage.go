//go:build go1.26

package worker

import (
	"os"
	"sort"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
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

// openCoverage maps the file that the campaign has handed over. Without one
// nothing is counted.
func openCoverage(config wire.Config) (*coverage, error) {
	if config.Cover == nil {
		return new(coverage), nil
	}
	f := os.NewFile(wire.CovFD, "coverage")
	defer f.Close() // the mapping stays
	shared, err := wire.MapCoverage(f, *config.Cover)
	if err != nil {
		return nil, err
	}
	return newCoverage(shared, config.Worker), nil
}

func newCoverage(shared *wire.Coverage, worker int) *coverage {
	return &coverage{shared: shared, worker: worker, bins: shared.Bins(worker), edges: shared.Edges(worker)}
}

// add adds a run, and reports whether it is the first to hit some bin.
func (c *coverage) add(f *feedback) (first bool) {
	c.newEdges = c.newEdges[:0]
	c.newBins = c.newBins[:0]
	c.take(f.counters)
	return c.count(f)
}

// count is add for bins. What was declared since the campaign began is left out.
func (c *coverage) count(f *feedback) (first bool) {
	c.hit, c.first = c.hit[:0], c.first[:0]
	for _, t := range f.maps[ijon.Bins] {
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
	for i := 0; i < len(counters); i += 8 {
		word := counterWord(counters, i)
		for at := i; word != 0; at, word = at+1, word>>8 {
			if byte(word) == 0 {
				continue
			}
			if c.edges[at]++; c.edges[at] == 1 {
				c.newEdges = append(c.newEdges, uint32(at))
			}
		}
	}
}

// until leaves the bins that the run in hand had hit after its first n units.
func (c *coverage) until(f *feedback, n int) {
	c.hit, c.first = c.hit[:0], c.first[:0]
	for _, t := range f.maps[ijon.Bins] {
		if int(t.Element) < len(c.bins) && int(t.Event) < n {
			c.hit = append(c.hit, uint32(t.Element))
		}
	}
}

// covered is what the run in hand covers, a run of input after that many others.
func (c *coverage) covered(input []byte, runs uint64) *wire.Covered {
	sort.Slice(c.hit, func(i, j int) bool { return c.hit[i] < c.hit[j] })
	all := &wire.Covered{Name: corpus.Name(input), Bins: c.hit, First: c.first, Runs: runs}
	if len(c.first) > 0 {
		all.Input = input
	}
	return all
}

// hitCounters returns the numbers of the counters that are not zero.
func hitCounters(counters []byte) (hit []int) {
	for at, n := range counters {
		if n != 0 {
			hit = append(hit, at)
		}
	}
	return hit
}
