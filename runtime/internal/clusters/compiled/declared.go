//go:build go1.27

package compiled

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A declaredState is an annotation, an item or a stage that a scenario can name.
type declaredState struct {
	Name, short string
	Bins        []string
	AnyValue    bool        // its values are not known in advance
	Hashed      bool        // they are known as text only on request
	Holds       bool        // a machine keeps its value
	Ranked      bool        // its values are records
	Near        bool        // they are near misses of a property
	Group       uint64      // if only the harness sees its visits: it crosses two machines, or is a stage
	Item        *probe.Item // if it is one of a group
	probe.Clauses

	Suspicion *probe.Suspicion // if it is a stage, its near misses, or its max or min
	Passed    int              // how many stages of that a run has passed there
	Stage     *probe.Stage     // if it is one
}

// DeclaredStates returns those of the program.
func DeclaredStates() (all []declaredState) {
	annotations, suspicions := probe.Annotations(), probe.Run{}.Suspicions()
	for id, a := range annotations {
		if near := a.NearName(); near != "" {
			all = append(all, declaredState{Name: near, AnyValue: true, Holds: true, Ranked: true, Near: true, Clauses: a.Clauses})
		}
		d := declaredState{Name: a.StateName(), Clauses: a.Clauses}
		switch a.Verb {
		case probe.VerbAction, probe.VerbCtx, probe.VerbXor, probe.VerbAgree:
			continue
		case probe.VerbSet, probe.VerbInc, probe.VerbState:
			d.Hashed = a.Goal != probe.ChangeGoal
			d.AnyValue, d.Holds = d.Hashed, d.Hashed
		case probe.VerbCover, probe.VerbReachable, probe.VerbUnreachable, probe.VerbAlways, probe.VerbSometimes, probe.VerbMaybe:
		case probe.VerbPlace, probe.VerbBuggify, probe.VerbFulfill:
		case probe.VerbEventually:
			all = append(all, declaredState{Name: a.AntecedentName(), Clauses: a.Clauses})
		default:
			d.AnyValue, d.Holds, d.Ranked = true, true, true
			d.Suspicion, d.Passed = scoredStage(suspicions, probe.ID(id))
		}
		all = append(all, d)
	}
	for _, s := range suspicions {
		all = append(all, stagesOf(s, annotations)...)
	}
	items := probe.Items()
	for i := range items {
		item := &items[i]
		if item.Group == "" {
			continue
		}
		d := declaredState{Name: item.Title(), short: item.Name, Holds: item.Kind == "point", Group: item.Meets(), Item: item, Clauses: item.Clauses}
		for _, bin := range item.Bins {
			if bin.Kind != probe.Info {
				d.Bins = append(d.Bins, bin.Name)
			}
		}
		all = append(all, d)
	}
	return all
}

// lookUp returns the states with a name. A member of a group may go without its group.
func lookUp(all []declaredState, name string) []declaredState {
	var exact, short []declaredState
	for _, d := range all {
		if d.Name == name {
			exact = append(exact, d)
		} else if d.short == name {
			short = append(short, d)
		}
	}
	if exact != nil {
		return exact
	}
	return short
}

// spellings returns all names by which the states can be looked up.
func spellings(states []declaredState) []string {
	names := namesOf(states)
	for _, d := range states {
		if d.short != "" {
			names = append(names, d.short)
		}
	}
	return names
}

func namesOf(states []declaredState) (names []string) {
	seen := map[string]bool{}
	for _, d := range states {
		if !seen[d.Name] {
			seen[d.Name], names = true, append(names, d.Name)
		}
	}
	slices.Sort(names)
	return names
}
