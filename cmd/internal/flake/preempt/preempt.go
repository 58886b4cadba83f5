// Package preempt lets a simulated goroutine lose its turn between any two
// statements, as a real one does.
//
// A simulation sees a goroutine only when it calls the standard library. Code
// like this would never be interrupted there:
//
//	if !c.closed {
//		c.closed = true
//		close(c.done)
//	}
//
// So a call is inserted before each statement, on its line:
//
//	ijongo_runtime.SimPoint(); if !c.closed {
//		ijongo_runtime.SimPoint(); c.closed = true
//		ijongo_runtime.SimPoint(); close(c.done)
//	}
//
// In functions that have changed it is SimPoints, which makes that much likelier.
//
// Outside of a simulation it does nothing. The compiler is told the name of the
// file, so that lines are those of the original.
package preempt

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
)

const (
	imported    = `; import ijongo_runtime "runtime"`
	call        = "ijongo_runtime.SimPoint(); "
	callChanged = "ijongo_runtime.SimPoints(); "
)

// A place is where a call is inserted.
type place struct {
	offset int
	call   string
}

// File returns the text of the Go file name with the calls in it. A file without
// statements stays as it is. Changed has the functions that changed, as annot.FuncName calls them.
func File(name string, text []byte, changed map[string]bool) ([]byte, error) {
	fset := token.NewFileSet()
	f, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var places []place
	for _, d := range f.Decls {
		call := call
		if fn, ok := d.(*ast.FuncDecl); ok && changed[annot.FuncName(fn)] {
			call = callChanged
		}
		ast.Inspect(d, func(n ast.Node) bool {
			for _, s := range annot.Statements(n) {
				if canWait(s) {
					places = append(places, place{fset.PositionFor(s.Pos(), false).Offset, call})
				}
			}
			if loop, ok := n.(*ast.ForStmt); ok && !slices.ContainsFunc(loop.Body.List, canWait) { // it may wait for another goroutine
				places = append(places, place{fset.PositionFor(loop.Body.Lbrace, false).Offset + 1, call})
			}
			return true
		})
	}
	if places == nil {
		return text, nil
	}
	slices.SortFunc(places, func(a, b place) int { return a.offset - b.offset })
	at := fset.PositionFor(f.Name.End(), false).Offset
	out := fmt.Appendf(nil, "//line %s:1:1\n%s%s", name, text[:at], imported)
	for _, p := range places {
		out = append(append(out, text[at:p.offset]...), p.call...)
		at = p.offset
	}
	return append(out, text[at:]...), nil
}

// canWait reports whether it can matter that another goroutine runs before s.
func canWait(s ast.Stmt) bool {
	switch s.(type) {
	case *ast.BlockStmt, *ast.BranchStmt, *ast.EmptyStmt, *ast.CaseClause, *ast.CommClause:
		return false
	}
	return true
}
