package covergroup

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// interval is the values that a bin as written stands for. It reports an end
// that the type cannot have.
func (m *binning) interval(b *annot.Bin) (in interval, ok bool) {
	for _, end := range []struct {
		e  *annot.Expr
		to *constant.Value
	}{{b.Lo, &in.lo}, {b.Hi, &in.hi}} {
		if end.e == nil {
			continue
		}
		if *end.to = m.constantEnd(end.e); *end.to == nil {
			return in, false
		}
	}
	if !b.Range {
		in.hi = in.lo
	}
	if in.empty() {
		m.failAt(b.Pos, "write "+b.Hi.Text+".."+b.Lo.Text, "the range %s is empty", b.Name)
		return in, false
	}
	if m.point.domain.kind == expr.Bool && b.Range {
		m.failAt(b.Pos, "write bins bool", "a range of conditions has no meaning")
		return in, false
	}
	return in, true
}

// constantEnd is the value of a constant, or nil when it reported what is
// wrong with it.
func (m *binning) constantEnd(e *annot.Expr) constant.Value {
	x, ok := m.checked(e)
	if !ok {
		return nil
	}
	if x.Value == nil {
		m.Fail(e, token.NoPos, "for a condition, write NAME: COND", "%s is not constant", e.Text)
		return nil
	}
	v := m.point.domain.value(x.Value)
	if v == nil || !m.comparable(x) {
		m.Fail(e, token.NoPos, "", "%s is not a value of %s", m.Describe(x), m.Describe(m.x))
		return nil
	}
	if !m.point.domain.has(v) {
		hint := ""
		if d := m.point.domain; d.integers() {
			hint = "the type has " + d.min.String() + ".." + d.max.String()
		}
		m.Fail(e, token.NoPos, hint, "%s can never be hit: %s cannot hold it", e.Text, m.Describe(m.x))
		return nil
	}
	return v
}

// checked is an operand, and whether nothing is wrong with it.
func (m *binning) checked(e *annot.Expr) (expr.Operand, bool) {
	before := len(m.Errors)
	x := m.Operand(e)
	return x, len(m.Errors) == before
}

// comparable reports whether the program could compare the point with x.
func (m *binning) comparable(x expr.Operand) bool {
	b, ok := x.Type.(*types.Basic)
	return ok && b.Info()&types.IsUntyped != 0 || types.AssignableTo(x.Type, m.x.Type)
}

// apart reports bins that have values in common.
func (m *binning) apart(list []*bin) {
	values := ordered.Filter(list, func(b *bin) bool { return b.cond == nil })
	slices.SortStableFunc(values, func(a, b *bin) int {
		switch x, y := a.in.lo, b.in.lo; {
		case x == nil && y == nil, x != nil && y != nil && equal(x, y):
			return 0
		case x == nil || y != nil && less(x, y):
			return -1
		}
		return 1
	})
	var widest *bin // of those so far, the one that ends last
	for _, b := range values {
		if widest != nil && widest.in.overlaps(b.in) {
			m.overlap(widest, b)
			return
		}
		widest = b
	}
}

func (m *binning) overlap(a, b *bin) {
	first, second := a, b
	if b.pos.Offset < a.pos.Offset {
		first, second = b, a
	}
	if a.in.one() && b.in.one() {
		m.failAt(second.pos, "leave one out", "bins %s and %s are the same value", first.name, second.name)
		return
	}
	m.failAt(second.pos, "a value is in one bin", "bins %s and %s overlap", first.name, second.name)
}

// exclude takes out what ignore names, and makes the bins of never.
func (m *binning) exclude() {
	if m.point.Verb != annot.Point {
		return
	}
	if s := m.point.Ignore; s != nil {
		for i := range s.Bins {
			m.ignore(&s.Bins[i])
		}
	}
	if s := m.point.Never; s != nil {
		for i := range s.Bins {
			m.forbid(&s.Bins[i])
		}
	}
}

func (m *binning) ignore(b *annot.Bin) {
	if have := m.wantedNamed(b); have != nil {
		if have.cond == nil {
			m.point.ignored = append(m.point.ignored, have.in)
		}
		have.kind = probe.Ignore
		return
	}
	if in, ok := m.excluded(b); ok {
		m.point.ignored = append(m.point.ignored, in)
	}
}

func (m *binning) forbid(b *annot.Bin) {
	if have := m.wantedNamed(b); have != nil {
		if have.kind == probe.Ignore {
			m.failAt(b.Pos, "leave out one of the two", "bin %s is ignored, too", have.name)
		}
		have.kind = probe.Never
		return
	}
	if in, ok := m.excluded(b); ok {
		m.never = append(m.never, &bin{name: b.Name, pos: b.Pos, kind: probe.Never, in: in})
	}
}

// wantedNamed is the bin that an identifier or a string names, or nil.
func (m *binning) wantedNamed(b *annot.Bin) *bin {
	name := nameOf(b)
	for _, have := range m.wanted {
		if name != "" && (have.name == name || have.name == b.Name) {
			return have
		}
	}
	return nil
}

// nameOf is the name that a bin as written may be.
func nameOf(b *annot.Bin) string {
	if b.Range || b.Lo == nil {
		return ""
	}
	return nameIn(b.Lo.Node)
}

// nameIn is the name of a bin that an expression may be: an identifier, or the text
// of a string.
func nameIn(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return e.Name
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
			return text
		}
	}
	return ""
}

// excluded are the values that an item of ignore or never stands for.
func (m *binning) excluded(b *annot.Bin) (interval, bool) {
	names := binNames(m.wanted)
	conds := slices.ContainsFunc(m.wanted, func(b *bin) bool { return b.cond != nil })
	if conds || m.point.domain.kind == expr.Other {
		m.failAt(b.Pos, instead(b.Name, names, "name a bin"), "point %s has no bin %s", m.point.name, b.Name)
		return interval{}, false
	}
	before := len(m.Errors)
	in, ok := m.interval(b)
	if id := nameOf(b); !ok && id != "" && len(m.Errors) > before {
		if _, isConst := m.Package.Types.Scope().Lookup(id).(*types.Const); !isConst {
			m.Errors[before].Msg = "point " + m.point.name + " has no bin " + b.Name
			m.Errors[before].Hint = instead(id, names, "name a bin, or a constant")
		}
	}
	return in, ok
}

// A binning makes the bins of a point, at its first place. What is wrong is
// the builder's to report.
type binning struct {
	*expr.Builder
	point  *point
	x      expr.Operand
	wanted []*bin
	never  []*bin // beside the wanted ones that became one
}

func (m *binning) failAt(pos token.Position, hint, format string, args ...any) {
	m.Errors = append(m.Errors, annot.ErrorAt(pos, hint, format, args...))
}
