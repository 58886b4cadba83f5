package suggest

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite"
)

// watches reports whether a suggestion is a watch of a field.
func (s *Suggestion) watches() bool { return strings.HasPrefix(s.Place, "watch ") }

// warns reports whether each build would warn of a write that the watch of s does not see.
func (s *Suggestion) warns(p *rewrite.Plan, loaded []*packages.Package) bool {
	return p.Unseen(s.Package, s.field.owner, s.field.Name()) > 0 || slices.ContainsFunc(p.Faults, func(e *annot.Error) bool {
		info, n := nodeAt(loaded, e.Pos)
		return e.Warning && n != nil && s.field.touchedBy(info, n)
	})
}

// nodeAt returns the largest expression or assignment that begins at a position, or nil.
func nodeAt(loaded []*packages.Package, at token.Position) (*types.Info, ast.Node) {
	for _, p := range loaded {
		for _, file := range p.Syntax {
			tok := p.Fset.File(file.Pos())
			if tok.Name() != at.Filename {
				continue
			}
			for n := range ast.Preorder(file) {
				switch n.(type) {
				case ast.Expr, *ast.AssignStmt, *ast.IncDecStmt:
					if tok.Offset(n.Pos()) == at.Offset {
						return p.TypesInfo, n
					}
				}
			}
		}
	}
	return nil, nil
}

// touchedBy reports whether some code names the field, or uses its struct as a whole.
func (x *field) touchedBy(info *types.Info, code ast.Node) (touched bool) {
	owner := x.Pkg().Path() + "." + x.owner
	ast.Inspect(code, func(n ast.Node) bool {
		if s, ok := n.(*ast.SelectorExpr); ok && info.Selections[s] != nil {
			for ; ok; s, ok = ast.Unparen(s.X).(*ast.SelectorExpr) {
				v := info.Uses[s.Sel]
				touched = touched || v != nil && v.Name() == x.Name() && v.Pkg() != nil && v.Pkg().Path() == x.Pkg().Path()
			}
			return false
		}
		if e, ok := n.(ast.Expr); ok && info.TypeOf(e) != nil {
			touched = touched || info.TypeOf(e).String() == owner
		}
		return !touched
	})
	return touched
}

// mostWrites is how many statements may be annotated in place of a watch.
const mostWrites = 8

// atWrites returns s with a directive after each statement that writes its field, or nil if it
// cannot be put so.
func (f *facts) atWrites(s Suggestion) *Suggestion {
	x, verb := s.field, "set"
	switch {
	case len(x.writes) == 0 || len(x.writes) > mostWrites:
		return nil
	case strings.HasPrefix(s.Directives[0], "max "):
		verb = "max"
	case constantsOf(x.Type()) < 2 && !types.Identical(x.Type(), types.Typ[types.Bool]):
		return nil // it has too many values
	}
	var list []Suggestion
	for _, w := range x.writes {
		s.Directives = []string{verb + " " + x.owner + capital(x.Name()) + " = " + types.ExprString(w.to)}
		if !f.after(&s, w.fn, w.stmt) {
			return nil
		}
		list = append(list, s)
	}
	list[0].also = list[1:]
	return &list[0]
}
