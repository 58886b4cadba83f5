package annot

import (
	"bytes"
	"errors"
	"go/ast"
	goparser "go/parser"
	"go/scanner"
	"go/token"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// expr parses a segment that has at least one token, or an empty one between
// two commas, as a Go expression. It returns nil when it reported something.
func (p *parser) expr(seg segment) *Expr {
	s := trim(p.src, seg.span)
	if s.lo == s.hi {
		p.errorf(s.lo, "", "an expression is missing here")
		return nil
	}
	start := p.file.Pos(s.lo)
	node, err := goparser.ParseExprFrom(fileSetFrom(start), "", p.selectors(s, seg.toks), goparser.SkipObjectResolution)
	if err != nil {
		p.exprError(s, seg.toks, err)
		return nil
	}
	e := &Expr{Text: p.text(s), Pos: p.position(s.lo), Node: node, start: start, joined: p.joined}
	if !p.pureSyntax(e) {
		return nil
	}
	return e
}

// exprs parses what commas have split.
func (p *parser) exprs(segs []segment) (list []Expr) {
	for _, seg := range segs {
		if e := p.expr(seg); e != nil {
			list = append(list, *e)
		}
	}
	return list
}

// Text is a list of expressions as written.
func Text(list []Expr) string {
	return strings.Join(ordered.Map(list, func(e Expr) string { return e.Text }), ", ")
}

// selectors is the text of a span with a dot for every @, so that P@a reads as
// an expression.
func (p *parser) selectors(s span, toks []tok) []byte {
	text := bytes.Clone(p.src[s.lo:s.hi])
	for _, t := range toks {
		if t.isAt() {
			text[t.off-s.lo] = '.'
		}
	}
	return text
}

// fileSetFrom returns a file set in which the next file added begins at pos.
// A node parsed into it thus has the positions that its text has in the file
// where it stands.
func fileSetFrom(pos token.Pos) *token.FileSet {
	fset := token.NewFileSet()
	if pos > 1 {
		fset.AddFile("", 1, int(pos)-2)
	}
	return fset
}

// pureSyntax reports what is seen to be no plain reading expression without
// knowing types.
func (p *parser) pureSyntax(e *Expr) bool {
	forbid := func(pos token.Pos, msg, hint string) bool {
		p.fault(e.Position(pos), hint, "%s", msg)
		return false
	}
	for n := range ast.Preorder(e.Node) {
		switch n := n.(type) {
		case *ast.FuncLit:
			return forbid(n.Pos(), "an annotation must not contain a func literal", onlyReads)
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				return forbid(n.OpPos, "an annotation must not receive from a channel", "len(c) reads how many values wait; "+onlyReads)
			}
		case *ast.TypeAssertExpr:
			if n.Type == nil {
				return forbid(n.Lparen, ".(type) belongs in a type switch", "name a type: x.(T)")
			}
		}
	}
	return true
}

const onlyReads = "it only reads"

// exprError reports the first error of go/parser in the words of the
// directive.
func (p *parser) exprError(s span, toks []tok, err error) {
	var list scanner.ErrorList
	if !errors.As(err, &list) || len(list) == 0 {
		p.errorf(s.lo, "", "not an expression: %v", err)
		return
	}
	off := min(s.lo+list[0].Pos.Offset, s.hi)
	found := tokenAt(toks, off)
	switch {
	case found == nil:
		p.errorf(off, "", "the expression %q ends too early", p.src[s.lo:s.hi])
	case sideEffect(found.tok) != "":
		p.errorf(off, onlyReads, "an annotation must not %s", sideEffect(found.tok))
	case off > s.lo && findClause(found.text()) != nil:
		p.errorf(off, "write ; "+found.text(), "a semicolon is missing before the clause %s", found.text())
	case isDuration(string(p.src[s.lo:s.hi])):
		p.errorf(s.lo, "write a duration as in Go, such as 5 * time.Second", "%s is no Go expression", strings.TrimSpace(string(p.src[s.lo:s.hi])))
	case strings.Contains(list[0].Msg, "expected 'EOF'"):
		p.errorf(off, "arguments are separated by commas, clauses by semicolons", "unexpected %s after the expression", found.text())
	default:
		p.errorf(off, "", "not a Go expression: %s", list[0].Msg)
	}
}

// tokenAt returns the token that starts at or holds an offset, or nil after
// the last one.
func tokenAt(toks []tok, off int) *tok {
	for i := range toks {
		if toks[i].off <= off && off < toks[i].off+len(toks[i].text()) {
			return &toks[i]
		}
	}
	return nil
}

// sideEffect says what a statement's token would do, or "".
func sideEffect(t token.Token) string {
	if token.ADD_ASSIGN <= t && t <= token.AND_NOT_ASSIGN {
		t = token.ASSIGN
	}
	return map[token.Token]string{
		token.ASSIGN: "assign", token.DEFINE: "assign", token.INC: "increment", token.DEC: "decrement",
		token.ARROW: "send to a channel", token.GO: "start a goroutine", token.DEFER: "defer a call",
	}[t]
}

func isDuration(text string) bool {
	_, err := time.ParseDuration(strings.TrimSpace(text))
	return err == nil
}
