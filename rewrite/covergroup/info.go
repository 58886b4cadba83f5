package covergroup

import (
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Info is a group as the manifest has it. The spec says all of its items.
type Info struct {
	probe.GroupSpec
	Samples []Sample
	Items   []Item // points, crosses, transitions and sequences
}

// A Sample is a place where a group is sampled.
type Sample struct {
	Func string // as a sidecar names it; of a watch TYPE.FIELD
	When When
	Pos  string // file:line:col of the directive
}

// An Item is what belongs to a group, in short.
type Item struct {
	Kind    annot.Verb
	Name    string
	Bins    int    // also those that fail the run when hit
	LeftOut string `json:",omitempty"` // of a point: the constant that counts the others of an enumeration, and has no bin
}

// Info describes a group that is resolved.
func (g *Group) Info(prog *expr.Program) Info {
	info := Info{GroupSpec: g.Spec}
	for _, at := range g.places {
		info.Samples = append(info.Samples, Sample{at.Func, at.When, prog.At(at.from)})
	}
	items, err := g.Spec.Items()
	if err != nil {
		panic(err) // of a spec that was checked
	}
	for k, i := range items {
		item := Item{Kind: annot.Verb(i.Kind), Name: i.Name}
		for _, b := range i.Bins {
			if b.Kind != probe.Info {
				item.Bins++
			}
		}
		if k < len(g.points) {
			item.LeftOut = g.points[k].leftOut
		}
		info.Items = append(info.Items, item)
	}
	return info
}

// Has reports whether a directive at a position belongs to a group, and whether
// that is sampled.
func (s *Set) Has(pos token.Position) (known, sampled bool) {
	for _, g := range s.groups {
		if slices.Contains(g.stated, pos) || slices.ContainsFunc(g.members, func(m *member) bool { return m.Pos == pos }) {
			return true, slices.Contains(s.Sampled, g)
		}
	}
	return false, false
}
