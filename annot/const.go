package annot

import (
	"go/ast"
	"go/token"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Const is the line of a sidecar that gives a constant another value.
type Const struct {
	Pos   token.Position
	Name  string
	Func  string // as in Anchor; empty for a constant of the package
	Value *Expr
}

// Subject is "NAME", or "NAME in FUNC".
func (c *Const) Subject() string {
	if c.Func == "" {
		return c.Name
	}
	return c.Name + " in " + c.Func
}

// constant parses NAME [in FUNC] = VALUE.
func (p *sidecarParser) constant(s, rest span) {
	const usage = "write const NAME = VALUE, or const NAME in FUNC = VALUE"
	left, right, _ := strings.Cut(p.text(rest), "=")
	head := p.words(span{rest.lo, rest.lo + len(left)})
	isLocal := len(head) == 3 && p.text(head[1]) == "in"
	if right == "" || len(head) != 1 && !isLocal {
		p.errorf(s.lo, usage, "a const line needs a name without a type, an equals sign and a value")
		return
	}
	c := &Const{Pos: p.position(s.lo), Name: p.text(head[0])}
	if !token.IsIdentifier(c.Name) || c.Name == "_" {
		p.errorf(head[0].lo, "write the name alone, below the line of its package", "%s is not the name of a constant", c.Name)
		return
	}
	ok := true
	if isLocal {
		c.Func, ok = p.function(head[2])
	}
	c.Value = p.constantValue(span{rest.hi - len(right), rest.hi})
	if ok && c.Value != nil && p.inPackage(s) {
		p.pkg.Consts = append(p.pkg.Consts, c)
	}
}

// constantValue parses the value of a const line. It returns nil when it reported something.
func (p *sidecarParser) constantValue(s span) *Expr {
	toks, ok := p.scan(s, false)
	if !ok {
		return nil
	}
	value := p.expr(segment{s, toks})
	if value == nil {
		return nil
	}
	for id := range gocode.Nodes[*ast.Ident](value.Node) {
		if id.Name == "iota" {
			p.fault(value.Position(id.Pos()), "write the number", "iota has no value in a const line")
			return nil
		}
	}
	return value
}
