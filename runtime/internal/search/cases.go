//go:build go1.26

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/generate"
)

// openCases is a source that tries the open cases of some lists of the sweep.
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
	return &generate.Plan{Profile: generate.Profile{Scenes: []generate.Scene{generate.OneByOne}, Calls: true, Faultless: true}}
}

// gaps delays goroutines between two critical sections, and makes many calls meanwhile.
func gaps(b *board) *generate.Plan {
	p := b.fresh(generate.Gaps, 8)
	if p.Calls {
		p.Scenes = []generate.Scene{generate.Calls}
	}
	return p
}

// revisit tries an open case of a place or a gap, and open cases of the places or gaps that follow.
func revisit(b *board, f *feature.Feature) *generate.Plan {
	p := planFrom(f)
	p.At, p.Watch, p.Injections, p.Sweeps = f, generate.States, b.RNG.Intn(4), true
	if f.Kind == feature.Gap { // a fault at a place could erase what the rivals have broken
		p.Watch = generate.Gaps
	}
	return p
}
