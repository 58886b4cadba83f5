//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
)

// A source plans the runs of one arm.
type source interface {
	// demand returns a factor for the arm's weight. It is 0 while the source has no work.
	demand(b *board) float64
	// next returns the next run, or nil if no feature suits the source.
	next(b *board) *request
}

// A request is a run that a source asks for.
type request struct {
	plan *generate.Plan   // or nil, if the Editor makes the run
	from *feature.Feature // whose scenario is the prefix of the plan, or nil
	done func()           // is called after the run, unless it is nil
}

// A board is the state of a search that its sources can read.
type board struct {
	Config
	table    *feature.Table
	workload generate.Workload // the greatest of any variant so far
	runs     int

	cases, open [generate.NumLists]int // the numbers of all cases and of open cases, in each list of the sweep
}

const (
	// The first runs each start a new cluster, since most bugs are shallow, and rarity is not yet known.
	openingRuns     = 12
	goalOpeningRuns = 4 // the user has said what is rare
)

// opening reports whether it is too early for a run to go on from a feature.
func (b *board) opening() bool {
	switch {
	case b.AtOnce:
		return false
	case b.Goal:
		return b.runs < goalOpeningRuns
	}
	return b.runs < openingRuns
}
