package determine

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file finds the variables that nodes may change although no write names them, for example through a pointer that
// has passed a channel. Most of them are in fact only read. So a node gets its own value only if that does no harm.

// mayChangeUnseen reports whether each node should evaluate the initializer of v, to which no known write leads.
func (v *variable) mayChangeUnseen(c *Code) bool {
	// What runs once would prepare only the first node's value. A lock in the variable itself may become a crossing.
	if !v.isExposed || v.isPrepared || gocode.FindPart(v.typ, isFromSync) != nil || !v.isRepeatable() {
		return false
	}
	made, isCheap := v.references()
	if !isCheap || slices.ContainsFunc(append(made, v.typ), c.hasToStay) {
		return false
	}
	return v.isAddressed || slices.ContainsFunc(made, c.isWrittenThrough)
}

// hasToStay reports whether a value of type t should not be made again: its identity matters, it fills a table once,
// or it is large.
func (c *Code) hasToStay(t types.Type) bool {
	isLarge := func(t types.Type) bool {
		array, ok := t.Underlying().(*types.Array)
		return ok && array.Len() > maxLength
	}
	return c.TypeUses.Compared[typeKey(t)] || isError(t) || hasOnce(t) || hasPart(t, isLarge)
}

// isWrittenThrough reports whether any code writes through a reference of type t, or to a struct within its target.
func (c *Code) isWrittenThrough(t types.Type) bool {
	return c.TypeUses.Written[typeKey(t)] || hasPart(t, func(part types.Type) bool {
		return gocode.Is[*types.Struct](part) && c.TypeUses.Written["*"+typeKey(part)]
	})
}

// An initializer is cheap if it stays within these limits, has no loop, and calls only constructors of the standard library.
const (
	maxLength = 256 // of an array, or in a call of make
	maxSyntax = 500 // nodes, including those of the functions that it calls
)

var constructor = regexp.MustCompile(`^(bytes|container/\w+|math/big|sync)\.(New|Once)|^context\.`)

// references returns the types of the references in the initializer of v, and reports whether that is cheap.
func (v *variable) references() (list []types.Type, isCheap bool) {
	size := 0
	isCheap = true
	v.owner.walk(v.spec, map[*function]bool{}, func(p *Package, n ast.Node) bool {
		size++
		isCheap = isCheap && size <= maxSyntax && p.isRepeatable(n) && p.isCheap(n)
		x, _ := n.(ast.Expr)
		call, isCall := n.(*ast.CallExpr)
		isConversion := isCall && p.Info.Types[call.Fun].IsType() // such as []byte("key")
		if value := p.Info.Types[x]; value.IsValue() && !isConversion && isReference(value.Type) {
			list = append(list, value.Type)
		}
		return isCheap
	})
	return list, isCheap
}

// isCheap reports whether a node itself takes little time, and neither draws a number nor blocks.
func (p *Package) isCheap(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.BranchStmt, *ast.SelectStmt:
		return false
	case *ast.CallExpr:
		switch callee := typeutil.Callee(p.Info, n).(type) {
		case *types.Builtin:
			return callee.Name() != "make" || !slices.ContainsFunc(n.Args[1:], p.mayBeLong)
		case *types.Func:
			return p.callee(n) != nil || constructor.MatchString(callee.FullName())
		}
	}
	return true
}

func (p *Package) mayBeLong(length ast.Expr) bool {
	value := p.Info.Types[length].Value
	return value == nil || constant.Compare(value, token.GTR, constant.MakeInt64(maxLength))
}

// noteExposure records whether the visited use x of v yields a reference into v, and not just a number or the like.
func (e *editor) noteExposure(v *variable, x ast.Expr) {
	part, user := e.selectedPart(x)
	isAddressed, isExposed := false, holdsReference(e.Info.TypeOf(part))
	switch user := user.(type) {
	case *ast.UnaryExpr:
		isAddressed = user.Op == token.AND
	case *ast.SliceExpr:
		isAddressed = gocode.Is[*types.Array](e.Info.TypeOf(part))
	case *ast.BinaryExpr:
		isExposed = false
	case *ast.CallExpr:
		name := types.ExprString(user.Fun)
		isExposed = isExposed && name != "len" && name != "cap"
	case *ast.RangeStmt:
		isExposed = holdsReference(e.Info.TypeOf(user.Key)) || holdsReference(e.Info.TypeOf(user.Value))
	case *ast.SelectorExpr: // a method, whose value keeps the address of a receiver that is no pointer yet
		receiver := e.Info.Uses[user.Sel].(*types.Func).Signature().Recv().Type()
		isAddressed = gocode.Is[*types.Pointer](receiver) && !isReference(e.Info.TypeOf(part)) && !e.isCalled(user)
	}
	v.isAddressed = v.isAddressed || isAddressed
	v.isExposed = v.isExposed || isAddressed || isExposed
}

// selectedPart returns the field or element that the code takes of the visited expression, and the node that uses it.
func (e *editor) selectedPart(x ast.Expr) (part ast.Expr, user ast.Node) {
	for _, user = range slices.Backward(e.parents) {
		outer, _ := user.(ast.Expr)
		sel, isSelector := user.(*ast.SelectorExpr)
		if operand(outer) != x || isSelector && e.Info.Selections[sel].Kind() != types.FieldVal {
			break
		}
		x = outer
	}
	return x, user
}

// isCalled reports whether a method around the visited node is the function of a call.
func (e *editor) isCalled(method *ast.SelectorExpr) bool {
	return slices.ContainsFunc(e.parents, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		return ok && call.Fun == method
	})
}

// noteComparison records the types of the references whose identity matters to the visited node.
func (e *editor) noteComparison(n ast.Node) {
	var operands []ast.Expr
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if !e.Info.Types[n.X].IsNil() && !e.Info.Types[n.Y].IsNil() {
			operands = []ast.Expr{n.X, n.Y}
		}
	case *ast.SwitchStmt:
		operands = []ast.Expr{n.Tag}
	case *ast.CaseClause:
		operands = n.List
	case *ast.IndexExpr:
		operands = []ast.Expr{n.Index}
	case *ast.CallExpr:
		if fn, ok := typeutil.Callee(e.Info, n).(*types.Func); ok && fn.FullName() == "(context.Context).Value" {
			operands = n.Args
		}
	}
	for _, x := range operands {
		if value := e.Info.Types[x]; value.IsValue() && holdsReference(value.Type) {
			e.code.TypeUses.Compared[typeKey(value.Type)] = true
		}
	}
}

// holdsReference reports whether a value has a part that is a reference or a function. The type may be nil.
func holdsReference(t types.Type) bool {
	if commaOK, ok := t.(*types.Tuple); ok {
		t = commaOK.At(0).Type()
	}
	return t != nil && gocode.FindPart(t, func(t types.Type) bool { return isReference(t) || gocode.Is[*types.Signature](t) }) != nil
}

func isFromSync(t types.Type) bool { return strings.HasPrefix(t.String(), "sync.") }
