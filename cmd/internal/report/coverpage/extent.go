package coverpage

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
)

// cold returns the numbers of the lines of Go source that never ran: those inside a
// block whose edge was never taken. It returns nil if the text does not parse.
func (f *file) cold(text []byte) map[int]bool {
	if f.Edges == f.Covered || !strings.HasSuffix(f.Name, ".go") {
		return nil
	}
	fset := token.NewFileSet()
	tree, err := parser.ParseFile(fset, "", text, parser.SkipObjectResolution)
	if err != nil {
		return nil // it has changed; the counts are still shown
	}
	taken := make(map[place]bool) // whether one of the edges that begin there was
	for _, e := range f.Places {
		taken[e.place] = taken[e.place] || e.Hits > 0
	}
	lines := make(map[int]bool)
	for at, to := range extents(fset, tree) {
		if ran, counted := taken[at]; ran || !counted {
			continue
		}
		for n := to.from; n <= to.to; n++ {
			lines[n] = true
		}
	}
	return lines
}

// A place is a line and a column.
type place struct{ Line, Column int }

// An extent has the lines of a block, without those of its braces.
type extent struct{ from, to int }

// extents returns the lines of all blocks and clauses by the position of the edge
// into them: the brace, or the word case or default.
func extents(fset *token.FileSet, tree *ast.File) map[place]extent {
	all := make(map[place]extent)
	line := func(pos token.Pos) int { return fset.PositionFor(pos, false).Line }
	add := func(pos token.Pos, from, to int) {
		p := fset.PositionFor(pos, false)
		all[place{p.Line, p.Column}] = extent{from, to}
	}
	block := func(b *ast.BlockStmt) {
		if b != nil {
			add(b.Lbrace, line(b.Lbrace)+1, line(b.Rbrace)-1)
		}
	}
	ast.Inspect(tree, func(n ast.Node) bool {
		switch n := n.(type) { // not of a switch or select: the edge at its brace stands for "no case"
		case *ast.FuncDecl:
			block(n.Body)
		case *ast.FuncLit:
			block(n.Body)
		case *ast.ForStmt:
			block(n.Body)
		case *ast.RangeStmt:
			block(n.Body)
		case *ast.IfStmt:
			block(n.Body)
			if e, ok := n.Else.(*ast.BlockStmt); ok {
				block(e)
			}
		case *ast.CaseClause:
			add(n.Case, line(n.Case), line(n.End()))
		case *ast.CommClause:
			add(n.Case, line(n.Case), line(n.End()))
		}
		return true
	})
	return all
}
