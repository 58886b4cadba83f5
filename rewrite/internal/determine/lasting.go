package determine

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file recognizes code that runs once in a process, and decides what becomes of a generator that it makes.

// generators returns the text that replaces "rand." in the visited function that makes a generator, such as rand.New.
func (e *editor) generators(function ast.Expr, place string) string {
	outlivesRun := slices.ContainsFunc(e.parents, e.keepsForLaterRuns)
	if e.FixedSeeds && e.isUsedUp() {
		outlivesRun = false
	}
	text := fmt.Sprintf("%s.Generators(%s).", place, boolExpr(outlivesRun))
	if call := e.callOf(function); e.FixedSeeds && call != nil && e.isFixed(call) {
		text += "Fixed()."
	}
	return text
}

// isFixed reports whether x is a constant, or makes a generator from constants.
func (e *editor) isFixed(x ast.Expr) bool {
	varies := func(x ast.Expr) bool { return !e.isFixed(x) }
	switch x := x.(type) {
	case *ast.CompositeLit:
		return !slices.ContainsFunc(x.Elts, varies)
	case *ast.Ident:
		v, ok := e.Info.Uses[x].(*types.Var)
		// Other packages may assign an exported variable, and any code the elements of an array.
		if ok && e.code.values[v] != nil && !v.Exported() && !gocode.Is[*types.Array](v.Type()) {
			return e.isFixed(e.code.values[v])
		}
	case *ast.CallExpr:
		isConversion := e.Info.Types[x.Fun].IsType()
		if isConversion || e.calls(x, "math/rand.NewSource") || e.makesPrivateGenerator(x) || e.calls(x, privateSources...) {
			return !slices.ContainsFunc(x.Args, varies)
		}
	}
	return e.Info.Types[x].Value != nil
}

// isUsedUp reports whether the generator around the visited node lives only as long as the function that makes it,
// which does nothing with it but call its methods.
func (e *editor) isUsedUp() bool {
	i := slices.IndexFunc(e.parents, func(n ast.Node) bool { return e.calls(n, "math/rand.New", "math/rand/v2.New") })
	if i < 0 {
		return false
	}
	switch use := e.parents[i-1].(type) {
	case *ast.SelectorExpr:
		call, ok := e.parents[i-2].(*ast.CallExpr)
		return ok && call.Fun == use
	case *ast.AssignStmt:
		name, _ := use.Lhs[0].(*ast.Ident)
		generator := e.Info.Defs[name]
		return len(use.Lhs) == 1 && generator != nil && e.onlyCallsMethods(gocode.EnclosingFunc(e.parents), generator)
	}
	return false
}

// onlyCallsMethods reports whether every use of a variable is the receiver of a call directly in function.
func (e *editor) onlyCallsMethods(function ast.Node, variable types.Object) bool {
	only := true
	ast.PreorderStack(function, nil, func(n ast.Node, parents []ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && only && e.Info.Uses[id] == variable {
			call, ok := parents[len(parents)-2].(*ast.CallExpr)
			only = ok && call.Fun == parents[len(parents)-1] && gocode.EnclosingFunc(parents) == function
		}
		return only
	})
	return only
}

// keepsForLaterRuns reports whether a value that is made inside n is reused by later runs. It recognizes the literal
// of a sync.Pool, a global sync.Once or its like, and "if global == nil { … }".
func (e *editor) keepsForLaterRuns(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CompositeLit:
		return types.TypeString(e.Info.TypeOf(n), nil) == "sync.Pool"
	case *ast.IfStmt:
		test, ok := n.Cond.(*ast.BinaryExpr)
		return ok && e.Info.Types[test.Y].IsNil() && test.Op == token.EQL && e.isGlobal(test.X)
	case *ast.CallExpr:
		if e.calls(n, "(*sync.Once).Do") {
			return e.isGlobal(n.Fun)
		}
		return e.function == "init" && e.calls(n, onceFuncs...)
	}
	return false
}

// isGlobal reports whether x is a variable of the package, or is selected from one.
func (e *editor) isGlobal(x ast.Expr) bool {
	switch x := x.(type) {
	case *ast.SelectorExpr:
		return e.isGlobal(x.X)
	case *ast.Ident:
		return e.Info.ObjectOf(x).Parent() == e.Types.Scope()
	}
	return false
}
