//go:build go1.26

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/generate"
)

// A fan is a series of short runs from one prefix. The prefix may cost more than such a run, and its snapshot
// would have left the cache before the feature's next turn.
type fan struct {
	from  *feature.Feature
	entry *feature.Entry
	runs  int
}

// note takes a run from an entry of a feature.
func (f *fan) note(from *feature.Feature, entry *feature.Entry, o *generate.Outcome) {
	const width = 4
	if f.entry != entry {
		*f = fan{from: from, entry: entry}
	}
	f.runs++
	if f.runs == width || !o.Short || o.Missed || o.Failed {
		*f = fan{}
	}
}

// next returns the feature from which the next run with a prefix should begin, or nil.
func (f *fan) next() *feature.Feature {
	if f.from == nil || f.from.Entry != f.entry {
		return nil
	}
	return f.from
}
