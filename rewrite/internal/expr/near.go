package expr

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A goal is the outcome of a condition that a search is after: true for sometimes, false
// for always. Negations are pushed down to the leaves.
type goal struct {
	op          token.Token // LAND or LOR; ILLEGAL for a leaf
	left, right *goal

	leaf ast.Expr
	want bool
}

var dual = map[token.Token]token.Token{
	token.LAND: token.LOR, token.LOR: token.LAND,
	token.LSS: token.GEQ, token.GEQ: token.LSS,
	token.GTR: token.LEQ, token.LEQ: token.GTR,
	token.EQL: token.NEQ, token.NEQ: token.EQL,
}

// towards returns the operator that is true when op has the wanted outcome.
func towards(op token.Token, want bool) token.Token {
	if want {
		return op
	}
	return dual[op]
}

func newGoal(e ast.Expr, want bool) *goal {
	switch e := ast.Unparen(e).(type) {
	case *ast.UnaryExpr:
		if e.Op == token.NOT {
			return newGoal(e.X, !want)
		}
	case *ast.BinaryExpr:
		if e.Op == token.LAND || e.Op == token.LOR {
			return &goal{op: towards(e.Op, want), left: newGoal(e.X, want), right: newGoal(e.Y, want)}
		}
	}
	return &goal{leaf: ast.Unparen(e), want: want}
}

// conjuncts returns the fewest leaves that meet g.
func (g *goal) conjuncts() int {
	switch g.op {
	case token.LAND:
		return g.left.conjuncts() + g.right.conjuncts()
	case token.LOR:
		return min(g.left.conjuncts(), g.right.conjuncts())
	}
	return 1
}

// A meter writes the statements that leave the distance from a goal in a variable; see
// runtime.Conjunct. They evaluate the operands that the condition would, once and in its order.
type meter struct {
	*caller
	of       Operand
	distance string
	graded   bool // whether misses can have different distances
}

// nearMiss returns the statement of an always or sometimes that also reports near misses,
// or "" if all misses of its condition are alike.
func (c *caller) nearMiss(verb string, x Operand, want bool) string {
	if x.Kind != Bool {
		return ""
	}
	m := meter{caller: c, of: x, distance: c.Package.Prefix + "d"}
	text := m.measure(newGoal(x.Expr.Node, want))
	if !m.graded {
		return ""
	}
	return fmt.Sprintf("{ var %s %s; %s; %s }", m.distance, c.Package.Use("u64"), text, c.Invoke(verb+"near", idMark, m.distance))
}

// measure returns statements for a distance that is 0 before them.
func (m *meter) measure(g *goal) string {
	switch g.op {
	case token.LAND:
		m.graded = true
		return fmt.Sprintf("%[2]s; if %[1]s == 0 { %[3]s } else { %[1]s += %[4]d }",
			m.distance, m.measure(g.left), m.measure(g.right), probe.Conjunct*g.right.conjuncts())
	case token.LOR:
		return fmt.Sprintf("%[2]s; if %[4]s := %[1]s; %[4]s != 0 { %[1]s = 0; %[3]s; if %[4]s < %[1]s { %[1]s = %[4]s } }",
			m.distance, m.measure(g.left), m.measure(g.right), m.Package.Prefix+"e")
	}
	if text := m.comparison(g); text != "" {
		m.graded = true
		return text
	}
	return fmt.Sprintf("if %s { %s = %d }", missed(m.text(g.leaf), g.want), m.distance, probe.NoMargin)
}

// comparison measures a leaf that compares numbers, or returns "". The comparison itself
// decides whether it is met, so that no conversion can change that.
func (m *meter) comparison(g *goal) string {
	cmp, ok := g.leaf.(*ast.BinaryExpr)
	if !ok || m.of.info.Types[cmp].Value != nil {
		return ""
	}
	equal, ordered := map[token.Token]string{token.LSS: "1", token.GTR: "1", token.LEQ: "0", token.GEQ: "0", token.EQL: "0"}[towards(cmp.Op, g.want)]
	l, r := m.part(m.of, cmp.X), m.part(m.of, cmp.Y)
	if !ordered || !l.Kind.Number() || l.Kind != r.Kind || m.typedByContext(cmp) {
		return ""
	}
	bindings := m.bind(&l, cmp.X, "l") + m.bind(&r, cmp.Y, "r")
	margin := m.Invoke("margin"+kindLetter[l.Kind], m.Convert(l, l.Kind), m.Convert(r, l.Kind), equal)
	return fmt.Sprintf("{ %sif %s { %s = %s } }", bindings, missed(l.Text+" "+cmp.Op.String()+" "+r.Text, g.want), m.distance, margin)
}

// bind puts an operand into a variable, unless it is constant, and returns the declaration.
func (m *meter) bind(x *Operand, e ast.Expr, name string) string {
	if x.Text = m.text(e); x.Value != nil {
		return ""
	}
	declaration := m.Package.Prefix + name + " := " + x.Text + "; "
	x.Text = m.Package.Prefix + name
	return declaration
}

// typedByContext reports whether e has a shift such as 1<<n, which could have another type
// if it stood alone.
func (m *meter) typedByContext(e ast.Expr) (found bool) {
	for b := range gocode.Nodes[*ast.BinaryExpr](e) {
		if b.Op == token.SHL || b.Op == token.SHR {
			found = found || m.of.info.Types[b.X].Value != nil && m.of.info.Types[b].Value == nil
		}
	}
	return found
}

// text returns the source of a part of the condition, without comments.
func (m *meter) text(e ast.Expr) string {
	if m.of.Text != m.of.Expr.Text {
		return types.ExprString(e)
	}
	return m.of.Expr.Part(e)
}

// missed returns the condition that cond does not have the wanted outcome.
func missed(cond string, want bool) string {
	if want {
		return "!(" + cond + ")"
	}
	return "(" + cond + ")"
}
