//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
)

// openCases wraps a source that tries the cases in lists of the sweep. Its demand falls when no case is left open.
type openCases struct {
	source // plans the runs
	lists  []generate.List
}

func casesOf(s source, lists ...generate.List) openCases { return openCases{s, lists} }

func (s openCases) demand(b *board) float64 {
	const sweptDemand = 0.2 // a case that has passed once may still fail with more luck
	if s.source.demand(b) == 0 {
		return 0
	}
	var cases, open int
	for _, list := range s.lists {
		cases += b.cases[list]
		open += b.open[list]
	}
	if cases > 0 && open == 0 {
		return sweptDemand
	}
	return 1
}

// changes calls operations with one changed argument each, and leaves what they have done for the checks.
func changes(*board) *generate.Plan {
	return &generate.Plan{Scenes: []generate.Scene{generate.OneByOne}, Requests: true, Faultless: true}
}

// gaps delays goroutines between two critical sections, and makes many requests meanwhile.
func gaps(b *board) *generate.Plan {
	p := b.fresh(generate.Gaps, 8)
	if p.Requests {
		p.Scenes = []generate.Scene{generate.Requests}
	}
	return p
}

// revisit replays the scenario of f, tries an open case there, and then tries cases at the features that follow.
func revisit(b *board, f *feature.Feature) *generate.Plan {
	p := planFrom(f)
	p.At = f
	p.Watch = generate.States
	p.Injections = b.RNG.Intn(4)
	p.Sweeps = true
	if f.Kind == feature.Gap { // inject no fault, which could erase the damage of the race
		p.Watch = generate.Gaps
	}
	return p
}
