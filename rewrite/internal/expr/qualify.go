package expr

import (
	"go/ast"
	"go/token"

	"github.com/ijongo/ijongo/annot"
)

// Qualify makes the fields that an expression names selections from their
// struct: r.commit - r.applied for commit - applied.
func Qualify(e *annot.Expr, owner string, isField func(string) bool) (*annot.Expr, *annot.Error) {
	q, err := e.Qualify(owner, isField)
	if err != nil {
		return nil, &annot.Error{Pos: e.Pos, Msg: err.Error()}
	}
	return q, nil
}

// QualifyWatched is Qualify for a watch, which must not name the struct as such.
func QualifyWatched(e *annot.Expr, owner string, isField func(string) bool) (*annot.Expr, *annot.Error) {
	if pos := aloneIn(e.Node, owner); pos.IsValid() {
		return nil, annot.ErrorAt(e.Position(pos), "write "+owner+".FIELD", "a watch sees the fields of %s, not the whole", owner)
	}
	return Qualify(e, owner, isField)
}

// aloneIn finds a name from which nothing is selected.
func aloneIn(e ast.Expr, name string) (pos token.Pos) {
	selected := map[ast.Node]bool{}
	ast.Inspect(e, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			selected[n.X], selected[n.Sel] = true, true
		case *ast.Ident:
			if n.Name == name && !selected[n] {
				pos = n.Pos()
			}
		}
		return true
	})
	return pos
}
