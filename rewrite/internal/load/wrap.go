package load

import "go/ast"

// Precede lets statements, if there are any, run before each evaluation of a condition.
func (f *File) Precede(condition ast.Node, stmts string) {
	if stmts != "" {
		f.Surround(condition, f.AsZero(stmts)+" == 0 && (", ")")
	}
}

// AsZero returns an expression that runs statements. A comparison with it is no constant, and has any boolean type.
func (f *File) AsZero(stmts string) string {
	return "func() " + f.Pkg.Use("int") + " { " + stmts + "; return 0 }()"
}

func (f *File) Surround(n ast.Node, before, after string) {
	f.Insert(f.Tok.Offset(n.Pos()), before)
	f.Insert(f.Tok.Offset(n.End()), after)
}
