package covergroup

import (
	"cmp"
	"fmt"
	"go/token"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Set is the covergroups of a program, which are resolved when all files have
// been read.
type Set struct {
	Sampled []*Group          // once they are resolved, by number
	groups  map[string]*Group // by key
	bins    int               // of the groups that are resolved so far
	leftOut map[string]bool   // keys of groups with a directive that is left out
}

// NewSet makes a set without groups.
func NewSet() *Set { return &Set{groups: map[string]*Group{}, leftOut: map[string]bool{}} }

// group finds or makes the group of a name.
func (s *Set) group(p *expr.Package, name string) *Group {
	g := s.groups[key(p, name)]
	if g == nil {
		g = &Group{pkg: p, name: name}
		s.groups[key(p, name)] = g
	}
	return g
}

// Declare adds a place at which a group is sampled, or nil if there was one and
// it is left out. The directive may stand at several.
func (s *Set) Declare(p *expr.Package, d *annot.Directive, at *Place) *annot.Error {
	g := s.group(p, d.Name)
	switch {
	case g.d == nil:
		g.d = d
	case strings.Join(strings.Fields(g.d.Text), " ") != strings.Join(strings.Fields(d.Text), " "):
		return annot.ErrorAt(d.Pos, "write the same text at each place where the group is sampled, or use another name",
			"group %s is another one already: %s at %s", d.Name, g.d.Text, g.d.Pos)
	}
	g.stated = append(g.stated, d.Pos)
	if at != nil && !slices.ContainsFunc(g.places, at.same) { // else the directive stands at several places, and means one
		if len(g.places) == 0 || at.Package.ForTest == "" { // test files see what their package declares, but not the reverse
			g.pkg = at.Package
		}
		at.from = d.Pos
		g.places = append(g.places, at)
	}
	return nil
}

// Join adds a member to the group of a name, or without one to that of the type
// on whose field it stands.
func (s *Set) Join(p *expr.Package, d *annot.Directive, name string, field *Field) {
	own := name == "" && field != nil
	if own {
		name = field.Type
	}
	g := s.group(p, name)
	if own {
		g.typ = name
	}
	g.members = append(g.members, &member{d, field})
}

// LeaveOut notes a directive that is left out, for the members of its group that
// stand elsewhere.
func (s *Set) LeaveOut(p *expr.Package, d *annot.Directive) {
	if d.Verb == annot.Group {
		s.leftOut[key(p, d.Name)] = true
	}
}

// Resolve checks all groups and puts the samples into their places. It goes by
// their keys, so that what stands elsewhere does not change their numbers.
// Stages are the names that a suspicion could have as its stages.
func (s *Set) Resolve(prog *expr.Program, stages []string) (errs annot.Errors) {
	for _, key := range slices.Sorted(maps.Keys(s.groups)) {
		g := s.groups[key]
		slices.SortStableFunc(g.members, func(a, b *member) int {
			return cmp.Or(cmp.Compare(a.Pos.Filename, b.Pos.Filename), cmp.Compare(a.Pos.Offset, b.Pos.Offset))
		})
		faults := s.resolve(prog, g, stages)
		errs = append(errs, faults...)
		if !faults.Fatal(false) && len(g.places) > 0 {
			s.Sampled = append(s.Sampled, g)
		}
		if s.bins > maxTotalBins {
			break
		}
	}
	return errs
}

func (s *Set) resolve(prog *expr.Program, g *Group, stages []string) annot.Errors {
	switch {
	case g.d == nil && g.typ == "" && s.leftOut[key(g.pkg, g.name)], g.d != nil && len(g.places) == 0:
		return g.unsampled()
	case g.d == nil && g.typ == "":
		return s.unknown(g)
	case g.d != nil && g.typ != "":
		return annot.Errors{annot.ErrorAt(g.d.Pos, "use another name", "type %s has a group of that name for its fields", g.name)}
	case g.d != nil && !slices.ContainsFunc(g.members, func(m *member) bool { return m.Verb == annot.Point || m.Verb == annot.Seq }):
		hint := fmt.Sprintf("write point P = X below it, or point %s.P = X elsewhere in the package", g.name)
		return annot.Errors{annot.ErrorAt(g.d.Pos, hint, "group %s has nothing to sample", g.name)}
	}
	g.number = len(s.Sampled)
	for _, earlier := range s.Sampled {
		if earlier.pkg.PkgPath == g.pkg.PkgPath {
			g.ordinal++
		}
	}
	r := &resolver{prog: prog, g: g, total: &s.bins, stages: stages}
	r.resolve()
	if !r.errs.Fatal(false) {
		r.emit()
	}
	return r.errs
}

// unsampled warns of the members of a group that is left out.
func (g *Group) unsampled() (errs annot.Errors) {
	for _, m := range g.members {
		errs = append(errs, &annot.Error{Pos: m.Pos, Warning: true, Check: m.IsCheck(), Msg: fmt.Sprintf("group %s is not sampled: its %s is left out", g.name, m.Verb)})
	}
	return errs
}

// unknown reports the members of a group that nothing declares.
func (s *Set) unknown(g *Group) (errs annot.Errors) {
	var names []string
	for _, have := range s.groups {
		if have.pkg.PkgPath == g.pkg.PkgPath && have.d != nil {
			names = append(names, have.name)
		}
	}
	slices.Sort(names)
	for _, m := range g.members {
		pos := m.Pos
		if m.GroupPos.IsValid() {
			pos = m.GroupPos
		}
		hint := instead(g.name, names, "group "+g.name+" says where it is sampled")
		errs = append(errs, annot.ErrorAt(pos, hint, "package %s has no group %s", g.pkg.PkgPath, g.name))
	}
	return errs
}

// resolve makes the spec of the group.
func (r *resolver) resolve() {
	g := r.g
	g.Spec = probe.GroupSpec{Name: g.name, Package: g.pkg.PkgPath, Key: key(g.pkg, g.name)}
	if g.d != nil {
		g.Spec.Pos = r.prog.At(g.d.Pos)
		g.Spec.Clauses = g.d.Clauses
	} else {
		g.Spec.Pos = r.prog.At(g.members[0].Pos)
	}
	if g.typ != "" {
		r.placeOwn()
		r.by = r.keyed()
	}
	r.listPoints()
	for _, at := range g.places {
		if !r.evaluate(at) && g.typ == "" {
			break // the other places have the same faults
		}
	}
	if len(r.errs) > 0 {
		return
	}
	for _, p := range g.points {
		g.Spec.Points = append(g.Spec.Points, p.spec())
		r.count(p.member, len(p.bins))
	}
	r.others()
}

// others makes the specs of what is no point.
func (r *resolver) others() {
	seen := map[string]token.Position{}
	for _, m := range r.g.members {
		if m.Verb == annot.Point || *r.total > maxTotalBins {
			continue
		}
		item := r.item(m, m.Verb, m.called())
		id := string(m.Verb) + " " + item.Name
		if at, again := seen[id]; again {
			hint := "use another name"
			if m.Verb == annot.Trans {
				hint = "join their transitions by commas"
			}
			r.failAt(m.Pos, hint, "%s %s is declared already, at %s", m.Verb, item.Name, at)
			continue
		}
		seen[id] = m.Pos
		switch m.Verb {
		case annot.Cross:
			r.cross(m, item)
		case annot.Trans:
			r.trans(m, item)
		case annot.Seq:
			r.seq(m, item)
		}
	}
}

// called is the name of a member: a cross without one is called as its points
// are, and what is about a field as the field.
func (m *member) called() string {
	switch {
	case m.Name != "":
	case m.Verb == annot.Cross:
		terms := make([]string, len(m.Cross))
		for i, t := range m.Cross {
			terms[i] = t.String()
		}
		return strings.Join(terms, "*")
	case m.field != nil:
		return m.field.Names[0]
	}
	return m.Name
}
