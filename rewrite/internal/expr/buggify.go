package expr

import (
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"go/types"
	"hash/fnv"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// buggify returns the statement that assigns an unusual value, or that notes for [Fires] whether
// a condition is overruled.
func (c *caller) buggify(d *annot.Directive) string {
	site := fnv.New64a()
	site.Write([]byte(c.Package.PkgPath + ":" + d.Name))
	args := []string{idMark, fmt.Sprintf("%#x", site.Sum64())}
	u := d.Unusual
	if u.Variable == nil {
		return fmt.Sprintf("%sv = %s != 0", c.Package.Prefix, c.Invoke("buggify", append(args, strconv.Quote(fmt.Sprint(u.Outcome)))...))
	}
	variable := c.Operand(u.Variable)
	c.Late = true // the values are evaluated only if it fires
	values := c.Operands(u.Values)
	c.Late = false
	var cases strings.Builder
	for i := 0; i < len(values) && len(c.Errors) == 0; i++ {
		assignment := c.assignment(variable, values[i])
		args = append(args, strconv.Quote(assignment))
		fmt.Fprintf(&cases, "case %d: %s; ", 1+i, assignment)
	}
	return fmt.Sprintf("switch %s { %s}", c.Invoke("buggify", args...), &cases)
}

// assignment returns the statement that assigns a value to a variable, and checks it.
func (c *caller) assignment(variable, value Operand) string {
	const opening = "func() { "
	text := variable.Text + " = " + value.Text
	node, err := parser.ParseExpr(opening + text + " }")
	if err == nil {
		err = types.CheckExpr(c.Program.Fset, c.Package.Types, c.Pos, node, nil)
	}
	var wrong types.Error
	switch {
	case errors.As(err, &wrong) && int(wrong.Pos) > len(opening+variable.Text):
		c.Fail(value.Expr, token.NoPos, "", "%s", wrong.Msg)
	case err != nil:
		c.Fail(variable.Expr, token.NoPos, "name a variable, a field or an element", "cannot assign to %s", variable.Text)
	}
	return text
}

// Fires turns the statement of a buggify that decides a condition into an expression.
func Fires(p *Package, stmt string) string {
	return fmt.Sprintf("func() (%sv %s) { %s; return }()", p.Prefix, p.Use("bool"), stmt)
}
