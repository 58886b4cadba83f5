package coverage

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Evaluations returns which checks this search has evaluated. Hits of earlier searches do not count, since their code
// may have been different. It leaves out the suspicions that the search has to answer anyway.
func (v *Coverage) Evaluations(questions []funnel.Question) progress.Evaluations {
	// The points of a covergroup are sampled together, and its crosses and transitions may have no bin for a sample.
	type unit struct{ pkg, group, key string }
	unitOf := func(i *cover.Item) unit {
		if i.Kind == "cross" || i.Kind == "trans" {
			return unit{pkg: i.Package, group: i.Group}
		}
		return unit{pkg: i.Package, group: i.Group, key: i.Kind + i.Key}
	}
	isHit := map[unit]bool{}
	for index := range v.profile.Items {
		if item := v.OwnItem(index, nil); isEvaluated(item) {
			isHit[unitOf(item)] = true
			isHit[unit{pkg: item.Package, group: item.Group}] = true
		}
	}
	isAsked := map[int]bool{} // by the index of an item
	for _, q := range questions {
		if q.Asked && q.IsCheck() {
			isAsked[q.Items[0]] = true
		}
	}
	all := progress.Evaluations{}
	for index, item := range v.profile.Items {
		if v.mustEvaluate(item) && !isAsked[index] {
			name := item.Kind + " " + item.Title()
			if item.Pos != "" {
				name = item.Pos + ": " + name
			}
			all[name] = isHit[unitOf(item)]
		}
	}
	return all
}

// isEvaluated reports whether a check has had something to judge. A suspicion of one stage has that if its place comes,
// and any other if it is begun.
func isEvaluated(item *cover.Item) bool {
	if !item.IsSuspicion() {
		return item.WasVisited()
	}
	if stages := item.Stages(); len(stages) == 1 {
		return stages[0].Came > 0 || len(stages[0].Conditions) == 0
	}
	return !item.Vacuous()
}

// mustEvaluate reports whether an item is a check that holds only as far as it is evaluated. That leaves out
// unreachable, and the assertions that a program has for another tool, since the user has not declared those.
func (v *Coverage) mustEvaluate(item *cover.Item) bool {
	if item.Rare || !probe.HasNever(item.Bins) || item.Kind == string(probe.VerbUnreachable) {
		return false
	}
	return !slices.ContainsFunc(v.desc.Annotations, func(a probe.Annotation) bool {
		return a.Key == item.Key && a.From == probe.FromAntithesis
	})
}
