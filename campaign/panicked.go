package campaign

import (
	"slices"

	"github.com/ijongo/ijongo/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A panickedCheck is a check that a search has reached but never evaluated, because its expression panicked.
type panickedCheck struct {
	pos, verb, title string
	visits           uint64
}

// panickedChecks returns the checks that have panicked on every visit of this search. Hits of earlier searches do
// not count, since their code may have been different.
func (s *search) panickedChecks() (list []panickedCheck) {
	evaluated := map[*cover.Item]bool{}
	panics := map[*cover.Item]uint64{}
	for k, bin := range s.cover.bins {
		item := s.cover.owners[k]
		hits := bin.Hits - s.cover.past.bins[k]
		// A point of a covergroup counts its panics in a bin. For other annotations, the workers count them.
		countsPanics := bin.Kind == ijon.Info && bin.Name == "skipped"
		if countsPanics {
			panics[item] = hits
		} else if hits > 0 {
			evaluated[item] = true
		}
	}
	_, stats := s.tally.sums()
	for _, item := range s.cover.profile.Items {
		if !canFail(item) || evaluated[item] {
			continue
		}
		visits := panics[item] + s.skippedVisits(item, stats.Skipped)
		if visits > 0 {
			list = append(list, panickedCheck{item.Pos, item.Kind, item.Title(), visits})
		}
	}
	return list
}

// canFail reports whether an item is a check: an assertion, or a point with a forbidden bin.
func canFail(item *cover.Item) bool {
	if item.Kind == "point" {
		return forbids(item.Bins)
	}
	return slices.Contains(assertions, ijon.Verb(item.Kind))
}

// skippedVisits returns how often the annotation of an item has panicked, according to the workers' counts in skips.
func (s *search) skippedVisits(item *cover.Item, skips []wire.Skip) uint64 {
	id := slices.IndexFunc(s.desc.Annotations, func(a ijon.Annotation) bool { return a.Key == item.Key && string(a.Verb) == item.Kind })
	for _, skip := range skips {
		if int(skip.ID) == id {
			return skip.Visits
		}
	}
	return 0
}
