package expr

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// showing returns the statement that precedes an always, or "". In a run with a timeline it notes the operands
// of the comparisons in a condition that is false, for the message of the violation. It evaluates only what
// the condition itself would.
func (c *caller) showing(x Operand) string {
	if x.Kind != Bool {
		return ""
	}
	m := meter{caller: c, of: x}
	noting, shows := m.noting(x.Expr.Node)
	if !shows {
		return ""
	}
	return fmt.Sprintf("if %s && !(%s) { _ = %s }; ", c.Invoke("tracing"), m.text(x.Expr.Node), noting)
}

// noting returns a condition that has the value of e, and notes the operands of its comparisons. It reports
// whether there are any.
func (m *meter) noting(e ast.Expr) (text string, shows bool) {
	switch e := ast.Unparen(e).(type) {
	case *ast.UnaryExpr:
		if e.Op == token.NOT {
			text, shows = m.noting(e.X)
			return "!" + text, shows
		}
	case *ast.BinaryExpr:
		if e.Op == token.LAND || e.Op == token.LOR {
			left, showsLeft := m.noting(e.X)
			right, showsRight := m.noting(e.Y)
			return "(" + left + " " + e.Op.String() + " " + right + ")", showsLeft || showsRight
		}
		if notes := m.note(e.X) + m.note(e.Y); notes != "" && m.hasPlainBool(e) && !m.typedByContext(e) {
			return "(" + notes + m.text(e) + ")", true
		}
	}
	return "(" + m.text(e) + ")", false
}

// hasPlainBool reports whether a comparison can be joined with a bool. Beside an operand of a named type it has that type.
func (m *meter) hasPlainBool(e ast.Expr) bool {
	_, basic := types.Unalias(m.of.info.Types[e].Type).(*types.Basic)
	return basic
}

// note returns the beginning of a conjunction that notes an operand, or "" for a constant and for a value
// without a short text.
func (m *meter) note(e ast.Expr) string {
	x := m.part(m.of, e)
	if x.Text = m.text(e); x.Value != nil || !x.Kind.Number() && x.Kind != String {
		return ""
	}
	name := strings.ReplaceAll(types.ExprString(e), m.Package.Prefix+"it.", "") // the annotation of a field names no receiver
	return m.Invoke("show", fmt.Sprintf("%q", name), m.Hash(x)) + " && "
}
