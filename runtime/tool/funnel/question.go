//go:build go1.27

package funnel

import (
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Question gets one answer. It is a suspicion, a changed block, or else all other annotations of a goal.
type Question struct {
	Name  string // unique in its search
	Goal  string
	Asked bool // its answer is part of the verdict

	Suspicion *probe.Item // or nil
	Items     []int       // the indexes of those that it is about
	Visits    []probe.ID  // the annotations that it is about, if it has no items
	Probes    []probe.ID  // of a changed block: those at its end

	// A run has reached the question at the depth Reach. Its failure breaks the question at the depth Last. These
	// differ only for a suspicion that must never be complete, and for a block, which fails before its end.
	Reach, Last Depth
}

// A Depth says how far a run has got: which stages it has passed, and then which conditions of the next stage. It is 0
// if the run has not come to the place of the first stage. Annotations that are no suspicion have one stage.
type Depth int

const perStage Depth = 1 << 10

// Passing returns the least depth of a run that has passed so many stages.
func Passing(stages int) Depth { return Depth(stages) * perStage }

// Stages returns the number of stages that a run has passed.
func (d Depth) Stages() int { return int(d / perStage) }

// Questions returns those of a search for a goal, or without one if that is empty. Places has the places of the stages
// of each suspicion, by its key.
func Questions(goal string, items []probe.Item, annotations []probe.Annotation, places map[string][]probe.ID) (all []Question) {
	if goal == probe.ChangeGoal || goal == probe.MutantGoal {
		return blocks(items, annotations)
	}
	return append(ofGoal(goal, items, annotations, places), blocks(items, annotations)...)
}

// blocks returns a question for each changed block.
func blocks(items []probe.Item, annotations []probe.Annotation) (all []Question) {
	probes := map[[2]string]probe.ID{}
	for id, a := range annotations {
		if a.IsProbe() {
			probes[[2]string{a.Package, a.Name}] = probe.ID(id)
		}
	}
	indexes := map[string]int{} // in all, by name
	for k := range items {
		id, isProbe := probes[[2]string{items[k].Package, items[k].Name}]
		if !isProbe {
			continue
		}
		name, begins := strings.CutSuffix(items[k].Name, probe.BlockBegins)
		if _, known := indexes[name]; !known {
			indexes[name] = len(all)
			all = append(all, Question{Name: name, Goal: probe.ChangeGoal, Reach: Passing(1), Last: 1})
		}
		q := &all[indexes[name]]
		if q.Items = append(q.Items, k); !begins {
			q.Probes = append(q.Probes, id)
		}
	}
	return all
}

// IsBlock reports whether the question is about a changed block. Its items are its probes, in the order of the source.
func (q *Question) IsBlock() bool { return q.Goal == probe.ChangeGoal && q.Suspicion == nil }

// ofGoal is Questions without the changed blocks.
func ofGoal(goal string, items []probe.Item, annotations []probe.Annotation, places map[string][]probe.ID) (all []Question) {
	isStage := map[string]bool{} // by the key of an annotation
	isAmbiguous := ambiguousNames(items)
	for k := range items {
		item := &items[k]
		if !item.IsSuspicion() || goal != "" && item.Goal != goal {
			continue
		}
		q := ofSuspicion(items, k)
		if isAmbiguous[item.Name] {
			q.Name = item.Package + "." + item.Name
		}
		q.Asked = goal != "" || !item.Rare && !item.Observe
		all = append(all, q)
		for _, place := range places[item.Key] {
			if place >= 0 {
				isStage[annotations[place].Key] = true
			}
		}
	}
	if goal == "" {
		return all
	}
	rest := Question{Name: goal, Goal: goal, Asked: true, Reach: Passing(1), Last: Passing(1)}
	rest.Items = itemsOf(goal, items, func(i *probe.Item) bool { return !isCheck(i) && !isStage[i.Key] })
	if len(all) > 0 {
		rest.Name += "-others"
	} else if len(rest.Items) == 0 { // beside anything else, these only guide or judge the search
		rest.Items, rest.Visits = itemsOf(goal, items, isCheck), visitsOf(goal, annotations)
	}
	if len(rest.Items)+len(rest.Visits) > 0 {
		all = append(all, rest)
	}
	return all
}

// HasGoals reports whether this program has a goal or a suspicion that the user has written.
var HasGoals = sync.OnceValue(func() bool {
	isWritten := func(goal string) bool { return goal != "" && goal != probe.ChangeGoal && goal != probe.MutantGoal }
	return slices.ContainsFunc(probe.Items(), func(i probe.Item) bool { return isWritten(i.Goal) }) ||
		slices.ContainsFunc(probe.Annotations(), func(a probe.Annotation) bool { return isWritten(a.Goal) })
})

// Places returns the places of the stages of this program's suspicions, by their keys.
func Places() map[string][]probe.ID {
	places := map[string][]probe.ID{}
	for _, s := range (probe.Run{}).Suspicions() {
		for i := 0; i < len(s.Stages) && s.Key != ""; i++ {
			places[s.Key] = append(places[s.Key], s.Stages[i].Place)
		}
	}
	return places
}

// ambiguousNames returns the names that suspicions with different keys have.
func ambiguousNames(items []probe.Item) map[string]bool {
	keys, isAmbiguous := map[string]string{}, map[string]bool{} // by name
	for k := range items {
		if item := &items[k]; item.IsSuspicion() {
			if key, isKnown := keys[item.Name]; isKnown && key != item.Key {
				isAmbiguous[item.Name] = true
			}
			keys[item.Name] = item.Key
		}
	}
	return isAmbiguous
}

// ofSuspicion returns the question of the item at an index.
func ofSuspicion(items []probe.Item, index int) Question {
	item := &items[index]
	stages := item.Stages()
	q := Question{Name: item.Name, Goal: item.Goal, Suspicion: item, Items: []int{index}, Reach: Passing(len(stages)), Last: Passing(len(stages))}
	switch {
	case !q.IsCheck():
	case len(stages) > 1:
		q.Reach = Passing(1)
	case len(stages[0].Missed) > 0: // as for always, a run has to evaluate the condition
		q.Reach = 1
	default: // as for unreachable, any run shows that it holds
		q.Reach = 0
	}
	return q
}

// IsCheck reports whether the question is a suspicion that must never be complete.
func (q *Question) IsCheck() bool {
	return q.Suspicion != nil && probe.HasNever(q.Suspicion.Bins)
}

// itemsOf returns the indexes of some items of a goal that have a bin to cover, and are no suspicions.
func itemsOf(goal string, items []probe.Item, selects func(*probe.Item) bool) (indexes []int) {
	isWanted := func(b probe.Bin) bool { return b.Kind == probe.Wanted }
	for k := range items {
		if i := &items[k]; i.Goal == goal && !i.IsSuspicion() && slices.ContainsFunc(i.Bins, isWanted) && selects(i) {
			indexes = append(indexes, k)
		}
	}
	return indexes
}

func isCheck(i *probe.Item) bool { return probe.Verb(i.Kind).Asserts() }

// visitsOf returns the annotations of a goal that leave values or records in a run, and have no bins.
func visitsOf(goal string, annotations []probe.Annotation) (ids []probe.ID) {
	for id, a := range annotations {
		leavesValues := a.Verb == probe.VerbSet || a.Verb == probe.VerbInc || a.Verb == probe.VerbState
		if a.Goal == goal && (leavesValues || a.Verb.HasRecord()) {
			ids = append(ids, probe.ID(id))
		}
	}
	return ids
}
