package rewrite

import (
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/spell"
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
func (prog *program) planQuiet(p *pkg, q *annot.Quiet) *annot.Error {
	n := 0
	for _, f := range p.files {
		if f.skipped != "" {
			continue
		}
		for node := range ast.Preorder(f.ast) {
			for _, s := range annot.Statements(node) {
				if slices.Contains(p.callee(s), q.Callee) {
					f.Insert(f.tok.Offset(s.Pos()), "if "+p.Use("tracing")+"() { ")
					f.InsertFirst(f.tok.Offset(s.End()), " }")
					f.quiet = append(f.quiet, s)
					n++
				}
			}
		}
	}
	if n == 0 {
		return annot.ErrorAt(q.Pos, prog.quietHint(p, q.Callee), "no statement of package %s is a call of %s", p.PkgPath, q.Callee)
	}
	return nil
}

// quietHint says what to write instead of a callee that p does not call.
func (prog *program) quietHint(p *pkg, callee string) string {
	called := p.callees()
	method := path.Ext(callee)
	namesakes := ordered.Filter(called, func(name string) bool { return path.Ext(name) == method })
	if len(namesakes) > 0 {
		return "write quiet " + strings.Join(namesakes, " or quiet ")
	}
	prog.couple(prog.pkgs...)
	for _, other := range prog.pkgs {
		for _, name := range other.callees() {
			if name == callee || strings.HasSuffix(name, "."+callee) {
				return fmt.Sprintf("write quiet %s below package %s, which has such calls", name, other.PkgPath)
			}
		}
	}
	return spell.Hint(callee, called) + "name the type that declares the method, as in PKG.TYPE.METHOD"
}

// callees returns the shortest spellings of what a quiet line of p can name, sorted.
func (p *pkg) callees() (names []string) {
	for _, f := range p.files {
		for s := range gocode.Nodes[*ast.ExprStmt](f.ast) {
			if list := p.callee(s); len(list) > 0 && f.skipped == "" {
				names = append(names, slices.MinFunc(list, func(a, b string) int { return len(a) - len(b) }))
			}
		}
	}
	return ordered.Distinct(names)
}

// callee returns the spellings of the function that a statement calls, if it is a call that a sidecar can name.
func (p *pkg) callee(s ast.Stmt) []string {
	e, ok := s.(*ast.ExprStmt)
	if !ok {
		return nil
	}
	call, ok := ast.Unparen(e.X).(*ast.CallExpr)
	if !ok {
		return nil
	}
	sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	fn, ok := p.TypesInfo.Uses[sel.Sel].(*types.Func)
	if !ok {
		return nil
	}
	return p.spellings(fn)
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
