package wire

import "github.com/ijongo/ijongo/runtime/internal/view"

// Views say which answers of a calls.Client some runs have compared.
type Views struct {
	Runs     uint64   // that have compared any
	Changes  []Change // across which they have
	Methods  []string // that have answered
	Fields   []string // of their results
	Masks    []string `json:",omitempty"` // the fields that were left out
	Refusals []string `json:",omitempty"` // the errors that count as no answer
	Learnt   bool     `json:",omitempty"` // these runs have learnt the masks
	File     string   // that has the masks, relative to the package
	Unsaved  string   `json:",omitempty"` // why the masks that were learnt are not in it
	Partial  bool     `json:",omitempty"` // no masks could be learnt, so only texts and the existence of objects were compared in Fields
}

// A Change is what has happened between two views, as the line "views" of a scenario names it. "steps" are
// those after a step "view".
type Change struct {
	Name string
	Runs uint64
}

// plus returns the sum, and changes neither. Nil stands for no views.
func (v *Views) plus(more *Views) *Views {
	if v == nil {
		return more
	} else if more == nil {
		return v
	}
	union := func(a, b []string) []string { return view.SetOf(append(a[:len(a):len(a)], b...)).Sorted() }
	sum := *more
	sum.Runs, sum.Methods, sum.Fields, sum.Changes = v.Runs+more.Runs, union(v.Methods, more.Methods), union(v.Fields, more.Fields), nil
	sum.Learnt = v.Learnt || more.Learnt
	for _, name := range view.Words {
		if runs := v.runsAcross(name) + more.runsAcross(name); runs > 0 {
			sum.Changes = append(sum.Changes, Change{name, runs})
		}
	}
	return &sum
}

func (v *Views) runsAcross(change string) uint64 {
	for _, c := range v.Changes {
		if c.Name == change {
			return c.Runs
		}
	}
	return 0
}
