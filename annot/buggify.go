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
		p.errorf(trim(p.src, seg.span).lo, rule.usage(), "buggify needs a name, a colon and what is to happen")
		return
	}
	d.Name, d.Unusual = p.name(seg.toks[0]), new(Unusual)
	seg = seg.from(2)
	if first := seg.toks[0]; len(seg.toks) == 1 && slices.Contains([]string{"true", "false"}, first.lit) {
		d.Unusual.Outcome = first.lit == "true"
		return
	}
	sides := split(seg.span, seg.toks, token.ASSIGN)
	if len(sides) != 2 || len(split(sides[0].span, sides[0].toks, token.COMMA)) != 1 {
		p.errorf(seg.toks[0].off, rule.usage(), "buggify assigns to one variable, or decides a condition")
		return
	}
	d.Unusual.Variable = p.expr(sides[0])
	d.Unusual.Values = p.exprs(split(sides[1].span, sides[1].toks, token.COMMA))
}
