package expr

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// pureBuiltins are the builtins that only read.
var pureBuiltins = []string{"len", "cap", "min", "max", "real", "imag", "complex"}

// purePackages are the packages whose functions only compute from
// its arguments.
var purePackages = []string{"cmp", "math", "math/bits", "math/cmplx", "strings", "bytes", "unicode", "unicode/utf8"}

// pure reports calls that might do more than read.
func (b *Builder) pure(e *annot.Expr, info *types.Info) bool {
	r := reader{prog: b.Program, info: info}
	for call := range gocode.Nodes[*ast.CallExpr](e.Node) {
		if !r.call(call) {
			b.Fail(e, call.Pos(), "an annotation only reads: it may call conversions, len, cap, min, max, Load of sync/atomic, "+
				"and functions outside of the standard library that only read; the clause pure vouches for others",
				"%s is called, which may do more than read", types.ExprString(call.Fun))
			return false
		}
	}
	return true
}

// reader decides whether code only reads: it looks into the functions that
// the code calls.
type reader struct {
	prog *Program
	info *types.Info
	busy []*types.Func // being looked into, against recursion
	own  *ast.FuncDecl // the function whose variables may be assigned; nil in an expression
}

func (r reader) call(call *ast.CallExpr) bool {
	tv := r.info.Types[call.Fun]
	if tv.IsType() {
		return true
	}
	if tv.IsBuiltin() {
		id, ok := ast.Unparen(call.Fun).(*ast.Ident)
		return !ok || slices.Contains(pureBuiltins, id.Name) // else of package unsafe
	}
	fn := r.callee(call)
	if fn == nil || fn.Pkg() == nil {
		return false
	}
	sig := fn.Signature()
	if sig.Recv() != nil && types.IsInterface(sig.Recv().Type()) {
		return r.implementations(fn)
	}
	switch path := fn.Pkg().Path(); {
	case path == "sync/atomic":
		return strings.HasPrefix(fn.Name(), "Load")
	case sig.Recv() == nil && slices.Contains(purePackages, path):
		return !takesFunc(sig)
	}
	return r.function(fn)
}

// takesFunc reports whether a function could call back.
func takesFunc(sig *types.Signature) bool {
	for param := range sig.Params().Variables() {
		switch param.Type().Underlying().(type) {
		case *types.Signature, *types.Interface:
			return true
		}
	}
	return false
}

// callee is the function that is called, when it is known.
func (r reader) callee(call *ast.CallExpr) *types.Func {
	fn, _ := r.info.Uses[gocode.Ident(ast.Unparen(call.Fun))].(*types.Func)
	return fn
}

// function looks into a function.
func (r reader) function(fn *types.Func) bool {
	if slices.Contains(r.busy, fn) {
		return false // recursion may not end
	}
	if r.prog.elsewhere(fn.Pkg().Path()) {
		return true
	}
	p, decl := r.prog.declaration(fn)
	if decl == nil {
		return false
	}
	in := reader{prog: r.prog, info: p.TypesInfo, busy: append(slices.Clone(r.busy), fn), own: decl}
	ok := true
	ast.Inspect(decl.Body, func(n ast.Node) bool {
		ok = ok && in.reads(n)
		return ok
	})
	return ok
}

// reads reports whether a node by itself only reads. What could run for ever
// or end the program is no reading either, nor is a kind of node that is not listed.
func (r reader) reads(n ast.Node) bool {
	switch n := n.(type) {
	case nil, *ast.Ident, *ast.BasicLit, *ast.CompositeLit, *ast.KeyValueExpr, *ast.ParenExpr, *ast.SelectorExpr, *ast.StarExpr,
		*ast.IndexExpr, *ast.IndexListExpr, *ast.SliceExpr, *ast.TypeAssertExpr, *ast.BinaryExpr, *ast.Ellipsis,
		*ast.ArrayType, *ast.StructType, *ast.FuncType, *ast.InterfaceType, *ast.MapType, *ast.ChanType, *ast.Field, *ast.FieldList,
		*ast.BlockStmt, *ast.EmptyStmt, *ast.ExprStmt, *ast.ReturnStmt, *ast.BranchStmt, *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt,
		*ast.CaseClause, *ast.DeclStmt, *ast.GenDecl, *ast.ValueSpec, *ast.TypeSpec, *ast.Comment, *ast.CommentGroup:
		return true
	case *ast.ForStmt:
		return n.Cond != nil
	case *ast.UnaryExpr:
		return n.Op != token.ARROW && n.Op != token.AND
	case *ast.CallExpr:
		return r.call(n)
	case *ast.AssignStmt:
		return !slices.ContainsFunc(n.Lhs, r.notOwn)
	case *ast.IncDecStmt:
		return !r.notOwn(n.X)
	case *ast.RangeStmt:
		fn := gocode.Is[*types.Signature](r.info.TypeOf(n.X))
		ch := gocode.Is[*types.Chan](r.info.TypeOf(n.X))
		return !fn && !ch && (n.Key == nil || !r.notOwn(n.Key)) && (n.Value == nil || !r.notOwn(n.Value))
	}
	return false
}

// notOwn reports whether assigning to e writes anything but a variable of the
// function itself.
func (r reader) notOwn(e ast.Expr) bool {
	id, ok := ast.Unparen(e).(*ast.Ident)
	if !ok {
		return true
	}
	if id.Name == "_" {
		return false
	}
	obj := r.info.ObjectOf(id)
	return obj == nil || obj.Pos() < r.own.Pos() || obj.Pos() >= r.own.End()
}

// declaration finds the syntax of a function that has a body. It
// compares full names: another load of the package has other objects.
func (prog *Program) declaration(fn *types.Func) (*packages.Package, *ast.FuncDecl) {
	fn = fn.Origin()
	if p := prog.home(fn); p != nil {
		return p, gocode.Declaration(p.Syntax, p.TypesInfo, fn)
	}
	return nil, nil
}
