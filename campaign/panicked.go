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
		if bin.Kind == ijon.Info && bin.Name == "skipped" { // a point counts its panics itself
			panics[item] = hits
		} else if hits > 0 {
			evaluated[item] = true
		}
	}
	_, all := s.tally.sums()
	for _, item := range s.cover.profile.Items {
		isCheck := slices.Contains(assertions, ijon.Verb(item.Kind)) || item.Kind == "point" && forbids(item.Bins)
		if !isCheck || evaluated[item] {
			continue
		}
		if visits := panics[item] + s.skippedVisits(item, all.Skipped); visits > 0 {
			list = append(list, panickedCheck{item.Pos, item.Kind, item.Title(), visits})
		}
	}
	return list
}

// skippedVisits returns how often the annotation of an item has panicked.
func (s *search) skippedVisits(item *cover.Item, skips []wire.Skip) uint64 {
	id := slices.IndexFunc(s.desc.Annotations, func(a ijon.Annotation) bool { return a.Key == item.Key && string(a.Verb) == item.Kind })
	for _, skip := range skips {
		if int(skip.ID) == id {
			return skip.Visits
		}
	}
	return 0
}
