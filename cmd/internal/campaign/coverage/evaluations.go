package coverage

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
)

// Evaluations returns which checks this search has evaluated. Hits of earlier searches do not count, since their code
// may have been different.
func (v *Coverage) Evaluations() progress.Evaluations {
	// The points of a covergroup are sampled together, and its crosses and transitions may have no bin for a sample.
	type unit struct{ pkg, group, key string }
	unitOf := func(i *cover.Item) unit {
		if i.Kind == "cross" || i.Kind == "trans" {
			return unit{pkg: i.Package, group: i.Group}
		}
		return unit{pkg: i.Package, group: i.Group, key: i.Kind + i.Key}
	}
	isHit := map[unit]bool{}
	for k, bin := range v.bins {
		if item := v.owners[k]; bin.Hits > v.past.bins[k] {
			isHit[unitOf(item)] = true
			isHit[unit{pkg: item.Package, group: item.Group}] = true
		}
	}
	all := progress.Evaluations{}
	for _, item := range v.profile.Items {
		if v.mustEvaluate(item) {
			name := item.Kind + " " + item.Title()
			if item.Pos != "" {
				name = item.Pos + ": " + name
			}
			all[name] = isHit[unitOf(item)]
		}
	}
	return all
}

// mustEvaluate reports whether an item is a check that holds only as far as it is evaluated. That leaves out
// unreachable, and the assertions that a program has for another tool, since the user has not declared those.
func (v *Coverage) mustEvaluate(item *cover.Item) bool {
	if item.Rare || !tested.Forbids(item.Bins) || item.Kind == string(ijon.VerbUnreachable) {
		return false
	}
	return !slices.ContainsFunc(v.desc.Annotations, func(a ijon.Annotation) bool {
		return a.Key == item.Key && a.From == ijon.FromAntithesis
	})
}
