package rewrite

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// planQuiet lets statements that call a function run only where there is a
// timeline that it writes to. Go evaluates the arguments, and allocates them,
// also for a logger that drops them:
//
//	r.logger.Infof("%x became leader", r.id)
//	if ijongo_tracing() { r.logger.Infof("%x became leader", r.id) }
//
// It is planned after what runs before such a statement in any case: insertions
// at one place keep their order.
func (p *pkg) planQuiet(q *annot.Quiet) *annot.Error {
	n := 0
	for _, f := range p.files {
		if f.skipped != "" {
			continue
		}
		for node := range ast.Preorder(f.ast) {
			for _, s := range annot.Statements(node) {
				if p.calls(s, q.Callee) {
					f.Insert(f.tok.Offset(s.Pos()), "if "+p.Use("tracing")+"() { ")
					f.InsertFirst(f.tok.Offset(s.End()), " }")
					f.quiet = append(f.quiet, s)
					n++
				}
			}
		}
	}
	if n == 0 {
		return &annot.Error{Pos: q.Pos, Msg: fmt.Sprintf("no statement of package %s is a call of %s", p.PkgPath, q.Callee)}
	}
	return nil
}

// calls reports whether a statement is a call of a function that a sidecar names.
func (p *pkg) calls(s ast.Stmt, callee string) bool {
	e, ok := s.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := ast.Unparen(e.X).(*ast.CallExpr)
	if !ok {
		return false
	}
	sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	if !ok || !strings.HasSuffix(callee, "."+sel.Sel.Name) {
		return false
	}
	fn, ok := p.TypesInfo.Uses[sel.Sel].(*types.Func)
	return ok && slices.Contains(p.spellings(fn), callee)
}

// spellings are the names of a method or of a function of another package.
func (p *pkg) spellings(fn *types.Func) []string {
	if fn.Pkg() == nil { // error.Error
		return nil
	}
	name := fn.Name()
	if recv := fn.Signature().Recv(); recv != nil {
		typ := recv.Type()
		if ptr, ok := typ.(*types.Pointer); ok {
			typ = ptr.Elem()
		}
		named, ok := typ.(*types.Named)
		if !ok { // of an interface without a name
			return nil
		}
		name = named.Obj().Name() + "." + name
	}
	list := []string{fn.Pkg().Name() + "." + name, fn.Pkg().Path() + "." + name}
	if fn.Pkg().Path() == p.PkgPath {
		list = append(list, name)
	}
	return list
}
