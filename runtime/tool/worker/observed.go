//go:build go1.27

package worker

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A runCounter counts the runs between two messages, and those that reach each cover with the clause
// observe. It serves measurements and guides nothing.
type runCounter struct {
	all    uint64
	covers map[uint64]*observedCover // by bin
}

type observedCover struct {
	name string
	runs uint64
}

func newRunCounter(items []probe.Item) runCounter {
	c := runCounter{covers: map[uint64]*observedCover{}}
	for i := range items {
		if item := &items[i]; item.Kind == string(probe.VerbCover) && item.Observe {
			c.covers[uint64(item.First)] = &observedCover{name: item.Name}
		}
	}
	return c
}

// add counts a run.
func (c *runCounter) add(f *feedback.Run) {
	c.all++
	if len(c.covers) == 0 {
		return
	}
	for _, t := range f.Maps[probe.Bins] {
		if cover := c.covers[t.Element]; cover != nil {
			cover.runs++
		}
	}
}

// take returns the counts and resets them.
func (c *runCounter) take() *wire.Runs {
	runs := &wire.Runs{All: c.all, Reached: map[string]uint64{}}
	c.all = 0
	for _, cover := range c.covers {
		if cover.runs > 0 {
			runs.Reached[cover.name] += cover.runs
			cover.runs = 0
		}
	}
	return runs
}
