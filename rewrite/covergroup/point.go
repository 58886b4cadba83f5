package covergroup

import (
	"cmp"
	"fmt"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// listPoints makes the points of the group's members: those that a trans on a
// field is about, too.
func (r *resolver) listPoints() {
	for _, m := range r.g.members {
		if m.Verb != annot.Point {
			continue
		}
		if m.field == nil || len(m.Args) > 0 {
			r.addPoint(&point{member: m, name: m.Name})
			continue
		}
		for _, field := range m.field.Names {
			r.addPoint(&point{member: m, name: cmp.Or(m.Name, field), field: field})
		}
	}
	for _, m := range r.g.members {
		if m.Verb != annot.Trans || m.field == nil || m.Name != "" {
			continue
		}
		for _, field := range m.field.Names {
			switch have := r.point(field); {
			case have != nil && m.If != nil:
				r.failAt(m.If.Pos, "put it after the point", "the samples are those of point %s at %s", field, have.Pos)
			case have == nil:
				r.addPoint(&point{member: m, name: field, field: field})
			}
		}
	}
}

func (r *resolver) addPoint(p *point) {
	if have := r.point(p.name); have != nil {
		r.failAt(p.Pos, "use another name", "point %s is declared already, at %s", p.name, have.Pos)
		return
	}
	p.index, p.item = len(r.g.points), r.item(p.member, annot.Point, p.name)
	r.g.points = append(r.g.points, p)
}

// check checks the point at a place, and makes the text that gives its bin.
func (r *resolver) check(p *point, at *Place) string {
	if at.Owner != "" && !slices.Equal(p.member.field.Names, at.field.Names) {
		return fmt.Sprint(probe.NotSampled)
	}
	e, err := r.pointExpr(p, at)
	if err != nil {
		r.errs = append(r.errs, err)
		return ""
	}
	b := r.builder(at, p.Directive)
	defer r.take(b, at)
	x := b.Operand(e)
	if len(b.Errors) > 0 {
		return ""
	}
	if x.Value != nil {
		b.Fail(e, token.NoPos, "write what varies from sample to sample", "%s is constant: point has nothing to report", e.Text)
		return ""
	}
	if !r.typed(p, b, x) {
		return ""
	}
	return r.sampled(p, b, x, at)
}

// typed makes the bins of the point for the type of x, which must be the same
// at all places.
func (r *resolver) typed(p *point, b *expr.Builder, x expr.Operand) bool {
	if p.typ == nil {
		p.typ, p.domain = x.Type, domainOf(x.Type, r.g.pkg.TypesSizes)
		(&binning{Builder: b, point: p, x: x}).make()
		return len(b.Errors) == 0
	}
	if have, now := p.typ.String(), x.Type.String(); have != now {
		b.Fail(x.Expr, token.NoPos, "use two groups", "%s, and at another place it is of type %s", b.Describe(x), b.TypeString(p.typ))
		return false
	}
	return true
}

// sampled is the text of the point's bin, under a guard of its own where
// something may panic.
func (r *resolver) sampled(p *point, b *expr.Builder, x expr.Operand, at *Place) string {
	failed := fmt.Sprint(probe.Panicked)
	followed := at.guard.Untested(b)
	guard := r.guardOf(p, b, at)
	before := at.guard.Untested(b)
	if guard != "" {
		guard = fmt.Sprintf("if !(%s) { return %d }; ", guard, probe.NotSampled)
	}
	body := ""
	if len(p.conds) > 0 {
		body = r.condition(p, b, at)
		followed = at.guard.Untested(b)
	} else {
		call := b.Package.Prefix + r.classifier(p) + "(" + b.Convert(x, p.domain.kind) + ")"
		if guard == "" && !b.Wild() && len(followed) == 0 {
			return call
		}
		body = "return " + call
	}
	if len(b.Errors) > 0 {
		return ""
	}
	return b.Protected("int", failed, b.IfNil(before, failed)+guard+b.IfNil(followed, failed)+body)
}

// guardOf is the text of the clause if.
func (r *resolver) guardOf(p *point, b *expr.Builder, at *Place) string {
	if p.If == nil {
		return ""
	}
	e, err := r.local(p.member, p.If, at, p)
	if err != nil {
		b.Errors = append(b.Errors, err)
		return ""
	}
	return b.Condition(e)
}

// condition is the text of a switch over the conditions of the bins.
func (r *resolver) condition(p *point, b *expr.Builder, at *Place) string {
	text := "switch { "
	for i, bin := range p.conds {
		b.Late = i > 0 // it is evaluated if the others do not hold
		cond := r.varying(b, p.member, bin.cond, at, "leave the bin out", p)
		if len(b.Errors) > 0 {
			return ""
		}
		text += fmt.Sprintf("case (%s): return %d; ", cond, bin.result())
	}
	return fmt.Sprintf("%s}; return %d", text, p.otherwise())
}

func (p *point) spec() probe.PointSpec {
	s := probe.PointSpec{ItemSpec: p.item}
	for _, b := range p.bins {
		s.Bins = append(s.Bins, probe.Bin{Name: b.name, Kind: b.kind})
	}
	return s
}

// classifier is the name, without the prefix of the package, of the function
// that gives the bin of a value.
func (r *resolver) classifier(p *point) string {
	return fmt.Sprintf("g%dp%d", r.g.ordinal, p.index)
}
