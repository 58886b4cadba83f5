package annot

import (
	"go/token"
	"slices"
)

// Unusual is what a buggify does when it fires: it assigns one of some values to a variable,
// or it decides an if statement.
type Unusual struct {
	Variable *Expr  // nil for an if statement
	Values   []Expr // of the variable
	Outcome  bool   // of the condition
}

// buggify parses NAME: X = V {, W}, NAME: true and NAME: false.
func (p *parser) buggify(d *Directive, rule *verbRule, seg segment) {
	if len(seg.toks) < 3 || seg.toks[1].tok != token.COLON {
		p.errorf(p.start(seg), rule.usage(), "buggify needs a name, a colon and what is to happen")
		return
	}
	d.Name, d.Unusual = p.name(seg.toks[0]), new(Unusual)
	seg = seg.from(2)
	if first := seg.toks[0]; len(seg.toks) == 1 && slices.Contains([]string{"true", "false"}, first.lit) {
		d.Unusual.Outcome = first.lit == "true"
		return
	}
	sides := seg.split(token.ASSIGN)
	if len(sides) != 2 || len(sides[0].split(token.COMMA)) != 1 {
		p.errorf(seg.toks[0].off, rule.usage(), "buggify assigns to one variable, or decides a condition")
		return
	}
	d.Unusual.Variable = p.expr(sides[0])
	d.Unusual.Values = p.exprs(sides[1].split(token.COMMA))
}
