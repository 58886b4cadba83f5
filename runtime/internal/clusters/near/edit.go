//go:build go1.27

package near

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Kind is a class of edits, in the words of a report.
type Kind string

// The kinds.
const (
	addedRequest Kind = "added calls"
	addedFault   Kind = "added faults"
	atState      Kind = "steps at states"
	changedStep  Kind = "changed steps"
	movedStep    Kind = "moved steps"
	removedStep  Kind = "removed steps"
	otherLine    Kind = "seeds and settings"
)

// An Edit replaces some steps of a scenario, or changes its header.
type Edit struct {
	Kind   Kind
	weight float64
	text   string // for a person; steps count from 1

	from, to int // the steps that it replaces
	with     []scenario.Step
	header   func(*scenario.Scenario) // or nil
}

// overlaps reports whether two edits cannot both be made. Two steps can be added in the same place.
func (e *Edit) overlaps(other *Edit) bool {
	return e == other || e.from < other.to && other.from < e.to
}

// Edits are those of one run.
type Edits []*Edit

func (all Edits) String() string {
	if len(all) == 0 {
		return "none"
	}
	var texts []string
	for _, e := range all {
		texts = append(texts, e.text)
	}
	return strings.Join(texts, "; and ")
}

// Evade reports whether the edits remove any step, or put another in the place of the given one. A run of such
// edits does not show that the scenario can be played as it was meant.
func (all Edits) Evade(step int) bool {
	return slices.ContainsFunc(all, func(e *Edit) bool {
		return e.Kind == removedStep || e.from == step && e.to == step+1 && len(e.with) == 1
	})
}

// Apply returns the scenario with some edits that do not overlap.
func (n *Neighborhood) Apply(edits Edits) *scenario.Scenario {
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b *Edit) int { return cmp.Compare(b.from+b.to, a.from+a.to) })
	s := n.base.Clone()
	for _, e := range edits { // the later first, so that the other still finds its steps
		s.Steps = slices.Concat(s.Steps[:e.from], e.with, s.Steps[e.to:])
		if e.header != nil {
			e.header(s)
		}
	}
	return s
}

// add lists an edit, unless an earlier one has the same text, and so does the same.
func (n *Neighborhood) add(e Edit, format string, args ...any) {
	if e.weight <= n.floor {
		return
	}
	e.text = fmt.Sprintf(format, args...)
	if same := n.named[e.text]; same != nil {
		same.weight = max(same.weight, e.weight)
		return
	}
	n.Edits, n.named[e.text] = append(n.Edits, &e), &e
	if len(n.Edits) == 2*MaxEdits {
		n.order()
	}
}

// order sorts the edits, and drops those beyond the limit.
func (n *Neighborhood) order() {
	slices.SortStableFunc(n.Edits, func(a, b *Edit) int { return cmp.Compare(b.weight, a.weight) })
	if len(n.Edits) <= MaxEdits {
		return
	}
	for _, e := range n.Edits[MaxEdits:] {
		delete(n.named, e.text)
	}
	n.Edits, n.floor = n.Edits[:MaxEdits:MaxEdits], n.Edits[MaxEdits].weight
}

// insert lists the edit that adds a step before step i, or at the end.
func (n *Neighborhood) insert(kind Kind, weight float64, i int, step scenario.Step) {
	e := Edit{Kind: kind, weight: weight * n.placeWeight(i), from: i, to: i, with: []scenario.Step{step}}
	if i > 0 {
		n.add(e, "after step %d, add %q", i, step)
		return
	}
	if steps := n.base.Steps; step.When == nil && len(steps) > 0 && steps[0].When == nil {
		next := steps[0] // its time was that of the start, which the new step now waits for
		next.At, next.Relative = gap, true
		e.to, e.with = 1, append(e.with, next)
	}
	n.add(e, "begin with %q", step)
}

// replace lists the edit that writes step i in another way.
func (n *Neighborhood) replace(kind Kind, weight float64, i int, step scenario.Step) {
	if step.String() != n.base.Steps[i].String() {
		n.add(Edit{Kind: kind, weight: weight * n.placeWeight(i), from: i, to: i + 1, with: []scenario.Step{step}}, "change step %d to %q", i+1, step)
	}
}
