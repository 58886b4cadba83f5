package covergroup

import (
	"fmt"
	"go/constant"
	"go/token"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A resolver checks a group and makes its spec. What is wrong is reported once,
// at the first place that has it.
type resolver struct {
	prog  *expr.Program
	g     *Group
	by    *member // of a type's own group: the one that says what its instances are
	errs  annot.Errors
	total *int // bins of the program so far

	stages []string // see Set.Resolve
}

func (r *resolver) failAt(pos token.Position, hint, format string, args ...any) {
	r.errs = append(r.errs, annot.ErrorAt(pos, hint, format, args...))
}

// count adds the n bins of a member to those of the program, and reports the
// member that exceeds the limit.
func (r *resolver) count(m *member, n int) {
	if *r.total <= maxTotalBins && *r.total+n > maxTotalBins {
		r.failAt(m.Pos, "declare fewer crosses, or smaller ones", "with this %s the program has more than %d bins", m.Verb, maxTotalBins)
	}
	*r.total += n
}

// builder checks expressions of a directive at a place.
func (r *resolver) builder(at *Place, d *annot.Directive) *expr.Builder {
	return &expr.Builder{Program: r.prog, Spot: at.Spot, Vouched: d.Pure}
}

// take takes over what a builder has found, and says which place of several
// it was.
func (r *resolver) take(b *expr.Builder, at *Place) {
	for _, e := range b.Errors {
		if len(r.g.places) > 1 && r.g.typ == "" {
			e.Hint = strings.TrimPrefix(e.Hint+"; "+fmt.Sprintf("where group %s is sampled in %s", r.g.name, at.Func), "; ")
		}
	}
	r.errs = append(r.errs, b.Errors...)
}

// point finds a point of the group by name, or nil.
func (r *resolver) point(name string) *point {
	for _, p := range r.g.points {
		if p.name == name {
			return p
		}
	}
	return nil
}

// pointNamed finds a point, or reports that it is missing.
func (r *resolver) pointNamed(name string, pos token.Position) *point {
	p := r.point(name)
	if p == nil {
		r.failAt(pos, instead(name, r.pointNames(), "write point "+name+" = X"), "group %s has no point %s", r.g.name, name)
	}
	return p
}

func (r *resolver) pointNames() (names []string) {
	for _, p := range r.g.points {
		names = append(names, p.name)
	}
	return names
}

// valueOf returns a constant as a value of a point, or nil if it is none.
func (r *resolver) valueOf(p *point, e *annot.Expr) constant.Value {
	b := r.builder(r.g.places[0], p.Directive)
	if x := b.Operand(e); len(b.Errors) == 0 && x.Value != nil {
		return p.domain.value(x.Value)
	}
	return nil
}

// instead is the hint for an unknown name: the one that was meant, all that
// there are, or what else to write.
func instead(name string, names []string, otherwise string) string {
	if near := spell.Nearest(name, names); near != "" && len(name) > 1 {
		return "did you mean " + near + "?"
	}
	if len(names) == 0 || len(names) > 12 {
		return otherwise
	}
	return "there is " + strings.Join(names, ", ")
}

// item is what all items of a group have.
func (r *resolver) item(m *member, kind annot.Verb, name string) probe.ItemSpec {
	return probe.ItemSpec{
		Name:    name,
		Key:     fmt.Sprintf("%s.%s.%s", r.g.Spec.Key, kind, name),
		Expr:    m.Rest(),
		Pos:     r.prog.At(m.Pos),
		Clauses: m.Clauses,
	}
}
