package annotate

import (
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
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
func (rp *Replacer) planQuiet(p *load.Package, q *annot.Quiet) *annot.Error {
	n := 0
	for _, f := range p.Files {
		if f.Skipped != "" {
			continue
		}
		for node := range ast.Preorder(f.AST) {
			for _, s := range annot.Statements(node) {
				if slices.Contains(calleeOf(p, s), q.Callee) {
					f.Insert(f.Tok.Offset(s.Pos()), "if "+p.Use("tracing")+"() { ")
					f.InsertFirst(f.Tok.Offset(s.End()), " }")
					rp.Quiet[f] = append(rp.Quiet[f], s)
					n++
				}
			}
		}
	}
	if n == 0 {
		return annot.ErrorAt(q.Pos, rp.quietHint(p, q.Callee), "no statement of package %s is a call of %s", p.PkgPath, q.Callee)
	}
	return nil
}

// quietHint says what to write instead of a callee that p does not call.
func (rp *Replacer) quietHint(p *load.Package, callee string) string {
	called := callees(p)
	method := path.Ext(callee)
	namesakes := ordered.Filter(called, func(name string) bool { return path.Ext(name) == method })
	if len(namesakes) > 0 {
		return "write quiet " + strings.Join(namesakes, " or quiet ")
	}
	rp.Couple(rp.Pkgs...)
	for _, other := range rp.Pkgs {
		for _, name := range callees(other) {
			if name == callee || strings.HasSuffix(name, "."+callee) {
				return fmt.Sprintf("write quiet %s below package %s, which has such calls", name, other.PkgPath)
			}
		}
	}
	return spell.Hint(callee, called) + "name the type that declares the method, as in PKG.TYPE.METHOD"
}

// callees returns the shortest spellings of what a quiet line of p can name, sorted.
func callees(p *load.Package) (names []string) {
	for _, f := range p.Files {
		for s := range gocode.Nodes[*ast.ExprStmt](f.AST) {
			if list := calleeOf(p, s); len(list) > 0 && f.Skipped == "" {
				names = append(names, slices.MinFunc(list, func(a, b string) int { return len(a) - len(b) }))
			}
		}
	}
	return ordered.Distinct(names)
}

// calleeOf returns the spellings of the function that a statement calls, if it is a call that a sidecar can name.
func calleeOf(p *load.Package, s ast.Stmt) []string {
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
	return spellingsOf(p, fn)
}

// spellingsOf are the names of a method or of a function of another package.
func spellingsOf(p *load.Package, fn *types.Func) []string {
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
