package tested

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Summary is what the campaigns in a directory have covered of the code under test. Only the last report of a
// search has it.
type Summary struct {
	Edges, Covered int

	Missed     int              // functions that have never run
	Largest    []cover.Function `json:",omitempty"` // of those, the ones with most edges
	Next       *cover.Function  `json:",omitempty"` // the largest function that never ran and that the harness should run
	Assertions int              // annotations that can fail a run
	Vacuous    []string         `json:",omitempty"` // those that were never evaluated
	Annotated  bool             // the user has written an annotation that guides

	Goals []Goal `json:",omitempty"`

	// Of bytes or nodes:
	Readings []wire.Reading     `json:",omitempty"` // the annotations without bins
	Items    []table.ItemReport `json:",omitempty"` // the annotations with bins, named with their groups
}

// mostMissed bounds Tested.Largest.
const mostMissed = 100

// Of sums up a profile of the target, except for its goals and what each annotation has seen.
func Of(p *cover.Profile, d *wire.Description, dependencies []string, source func(file string) ([]byte, error)) *Summary {
	t := new(Summary)
	inProcess := engines.Of(d).RunsInWorker()
	servers := map[string]bool{}
	for _, path := range d.Servers {
		servers[path] = true
	}
	early := map[[2]string]bool{} // by package and function
	for _, n := range d.Early {
		if n < len(p.Edges) {
			early[[2]string{p.Edges[n].Package, p.Edges[n].Func}] = true
		}
	}
	for _, f := range cover.Functions(p.Edges) {
		if !servers[f.Package] {
			continue
		}
		t.Edges += f.Edges
		t.Covered += f.Covered
		ranBeforeCounting := f.Name == "init" || early[[2]string{f.Package, f.Name}]
		if f.Covered == 0 && !ranBeforeCounting {
			t.Largest = append(t.Largest, f)
		}
	}
	slices.SortStableFunc(t.Largest, func(a, b cover.Function) int { return cmp.Compare(b.Edges, a.Edges) })
	switch {
	case source == nil:
	case inProcess:
		t.Next = worthRunning(t.Largest, source)
	default:
		t.Next = worthCalling(t.Largest, dependencies, source)
	}
	t.Missed, t.Largest = len(t.Largest), ordered.Head(t.Largest, mostMissed)
	for _, i := range p.Items {
		t.Annotated = t.Annotated || !i.Property() && !i.Observe && !i.Rare
		if !probe.Verb(i.Kind).Asserts() {
			if (inProcess || i.IsSuspicion()) && probe.HasNever(i.Bins) {
				t.Assertions++
			}
			continue
		}
		if t.Assertions++; i.Vacuous() {
			t.Vacuous = append(t.Vacuous, i.Title())
		}
	}
	t.Annotated = t.Annotated || slices.ContainsFunc(d.Annotations, func(a probe.Annotation) bool {
		return a.Pos != "" && !a.Observe && a.From != probe.FromSuggest
	})
	return t
}

// AddAnnotations adds what each annotation has seen in a search of bytes or nodes. If the user has named a goal, it
// adds only the annotations of that, and the checks.
func (t *Summary) AddAnnotations(p *cover.Profile, d *wire.Description, goal string) {
	if !engines.Of(d).Style().Shows(engine.Readings) {
		return
	}
	isShown := func(own string) bool { return goal == "" || isAdded(goal) || own == goal }
	t.Readings = ordered.Filter(p.Readings, func(r wire.Reading) bool { return isShown(r.Goal) })
	t.Items = itemReports(ordered.Filter(p.Items, func(i *cover.Item) bool { return isShown(i.Goal) || probe.HasNever(i.Bins) }))
}

// isAdded reports whether ijongo adds the annotations of a goal, to aim the search.
func isAdded(goal string) bool { return goal == probe.ChangeGoal || goal == probe.MutantGoal }

// itemReports sums up the items that the user has written. It leaves out suspicions, which get answers.
func itemReports(items []*cover.Item) (list []table.ItemReport) {
	var written []*cover.Item
	for _, i := range items {
		if !isAdded(i.Goal) && !i.IsSuspicion() {
			titled := *i
			titled.Name = i.Title()
			written = append(written, &titled)
		}
	}
	for _, pkg := range table.NewReport(&cover.Profile{Items: written}).Packages {
		for _, g := range pkg.Groups {
			list = append(list, g.Items...)
		}
	}
	return list
}
