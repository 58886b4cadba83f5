package campaign

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Tested is what the campaigns in a directory have covered of the code under test. Only the last report of a
// search has it.
type Tested struct {
	Edges, Covered int

	Missed     int              // functions that have never run
	Largest    []cover.Function `json:",omitempty"` // of those, the ones with most edges
	Assertions int              // annotations that can fail a run
	Vacuous    []string         `json:",omitempty"` // those that were never evaluated
	Annotated  bool             // the user has written an annotation that guides

	Goals []Goal `json:",omitempty"`
}

// mostMissed bounds Tested.Largest.
const mostMissed = 100

// assertions are the verbs of the annotations that check something when they are evaluated.
var assertions = []ijon.Verb{ijon.VerbAlways, ijon.VerbAgree, ijon.VerbEventually}

// testedOf sums up a profile of the target.
func testedOf(p *cover.Profile, d *wire.Description) *Tested {
	t := &Tested{Goals: goalsOf(p)}
	servers := map[string]bool{}
	for _, path := range d.Servers {
		servers[path] = true
	}
	for _, f := range cover.Functions(p.Edges) {
		if !servers[f.Package] {
			continue
		}
		if t.Edges, t.Covered = t.Edges+f.Edges, t.Covered+f.Covered; f.Covered == 0 && f.Name != "init" { // that runs before the counting begins
			t.Largest = append(t.Largest, f)
		}
	}
	slices.SortStableFunc(t.Largest, func(a, b cover.Function) int { return cmp.Compare(b.Edges, a.Edges) })
	t.Missed, t.Largest = len(t.Largest), t.Largest[:min(len(t.Largest), mostMissed)]
	for _, i := range p.Items {
		t.Annotated = t.Annotated || !i.Property() && !i.Observe && !i.Rare
		if !slices.Contains(assertions, ijon.Verb(i.Kind)) {
			continue
		}
		if t.Assertions++; i.Vacuous() {
			t.Vacuous = append(t.Vacuous, i.Title())
		}
	}
	t.Annotated = t.Annotated || slices.ContainsFunc(d.Annotations, func(a ijon.Annotation) bool {
		return a.Pos != "" && !a.Observe && a.From != ijon.FromSuggest
	})
	return t
}
