package annotate

import (
	"go/ast"
	"go/token"
	"go/types"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A use is one of a function of another package.
type use struct {
	fn   *types.Func
	node ast.Node
	call *ast.CallExpr // nil if the function is taken as a value
}

// usesOf returns the uses of the functions of a package.
func usesOf(f *load.File, path string) (uses []use) {
	if f.Pkg.Imports[path] == nil {
		return nil
	}
	info := f.Pkg.TypesInfo
	belongs := func(fn *types.Func) bool {
		return fn != nil && fn.Pkg() != nil && fn.Pkg().Path() == path && fn.Signature().Recv() == nil
	}
	var called token.Pos // the end of the function of the latest call
	for n := range ast.Preorder(f.Typed()) {
		switch n := n.(type) {
		case *ast.CallExpr:
			if fn := typeutil.StaticCallee(info, n); belongs(fn) {
				uses, called = append(uses, use{fn, n, n}), n.Fun.End()
			}
		case *ast.Ident:
			if fn, _ := info.Uses[n].(*types.Func); belongs(fn) && n.Pos() >= called {
				uses = append(uses, use{fn: fn, node: n})
			}
		}
	}
	return uses
}

// unusable says why the arguments of a use cannot be edited, if they cannot.
func (u use) unusable(f *load.File) string {
	switch {
	case u.call == nil:
		return "the function is not called here"
	case len(u.call.Args) == 1 && gocode.Is[*types.Tuple](f.Pkg.TypesInfo.TypeOf(u.call.Args[0])):
		return "its arguments are the results of a call"
	case f.Cgo != nil: // the typed syntax has other offsets
		return "the file uses cgo"
	}
	return ""
}

// stringArgument returns the argument for the first parameter of type string, or nil.
func (u use) stringArgument() ast.Expr {
	params := u.fn.Signature().Params()
	for i := range min(params.Len(), len(u.call.Args)) {
		if types.Identical(params.At(i).Type(), types.Typ[types.String]) {
			return u.call.Args[i]
		}
	}
	return nil
}

// wrapUse makes what is between two positions the last arguments of a call that begins with opening.
func wrapUse(f *load.File, from, to token.Pos, opening string) {
	f.InsertFirst(f.Tok.Offset(from), opening)
	f.Insert(f.Tok.Offset(to), ")")
}
