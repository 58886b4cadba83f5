package campaign

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// panickedChecks returns a sentence for each check that this search has reached but never evaluated, because its
// expression panicked. Hits of earlier searches do not count, since their code may have been different.
func (s *search) panickedChecks() (list []string) {
	if !s.ended || !s.desc.Has(wire.HarnessAnnotations) {
		return nil
	}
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
			list = append(list, fmt.Sprintf("%s: %s %s has checked nothing, because its expression panicked in %s (correct it, or move it to where it has a value)",
				quote.Line(item.Pos), item.Kind, quote.Line(item.Title()), plural.Of(visits, "visit")))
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
