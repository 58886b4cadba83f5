package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file finds the variables that code writes. It follows calls, and variables that get one value. It does not
// follow a pointer that is stored in a field.

// A target is an expression that is written. If it is indirect, what it refers to is written.
type target struct {
	ast.Expr
	indirect bool
}

// written returns what a node itself writes.
func (p *Package) written(n ast.Node) (list []target) {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for _, x := range n.Lhs {
			list = append(list, target{x, false})
		}
	case *ast.IncDecStmt:
		list = append(list, target{n.X, false})
	case *ast.RangeStmt:
		for _, x := range []ast.Expr{n.Key, n.Value} {
			if x != nil && n.Tok == token.ASSIGN {
				list = append(list, target{x, false})
			}
		}
	case *ast.SendStmt:
		list = append(list, target{n.Chan, true})
	case *ast.CallExpr:
		for _, x := range p.writtenOperands(n) {
			list = append(list, target{x, isReference(p.Info.TypeOf(x))})
		}
	}
	return list
}

var (
	// mutator matches the name of a function that probably writes its receiver, or else its first argument.
	mutator = regexp.MustCompile(`^(Add|And|Append|Clear|CompareAnd|Copy|Dec|Delete|Inc|Init|Insert|LoadAnd|LoadOr|Move|Next|Or|Pop|Push|Put|` +
		`Remove|Replace|Reset|Set|Sort|Store|Swap|Write)($|[A-Z0-9])`)
	// container matches the functions of the standard library that hold data, unlike locks, pools and loggers.
	container = regexp.MustCompile(`^\(?\*?(sync/atomic|sync\.Map|bytes\.Buffer|strings\.Builder|container/|math/big|slices\.Sort|maps\.)`)
	// encoder matches the methods such as binary.BigEndian.PutUint64, which write their first argument.
	encoder = regexp.MustCompile(`^\(encoding/binary\.\w+\)\.Put`)
	logger  = regexp.MustCompile(`(?i)logger|logging|\blog\.`)
)

// writtenOperands returns the receiver and the arguments that a call writes.
func (p *Package) writtenOperands(call *ast.CallExpr) (list []ast.Expr) {
	operands := call.Args
	if sel, ok := withoutTypeArguments(call.Fun).(*ast.SelectorExpr); ok && p.Info.Selections[sel] != nil && p.Info.Selections[sel].Kind() == types.MethodVal {
		operands = slices.Concat([]ast.Expr{sel.X}, operands)
	}
	switch callee := typeutil.Callee(p.Info, call).(type) {
	case *types.Builtin:
		if slices.Contains([]string{"clear", "close", "copy", "delete"}, callee.Name()) {
			return operands[:1]
		}
	case *types.Func:
		list = ordered.Filter(gocode.DecodedInto(callee, call), func(x ast.Expr) bool { return isReference(p.Info.TypeOf(x)) })
		if callee.Pkg() == nil || p.code.isUtility(callee.Pkg().Path()) {
			return list
		}
		if encoder.MatchString(callee.FullName()) {
			return call.Args[:1]
		}
		f := p.callee(call)
		if f == nil && len(operands) > 0 && p.code.mayMutate(callee) {
			return operands[:1]
		}
		for i, param := range f.parameters() {
			if i < len(operands) && f.writes()[param] {
				list = append(list, operands[i])
			}
		}
	}
	return list
}

// withoutTypeArguments returns the x.M of a generic method x.M[int].
func withoutTypeArguments(fun ast.Expr) ast.Expr {
	switch x := ast.Unparen(fun).(type) {
	case *ast.IndexExpr:
		return ast.Unparen(x.X)
	case *ast.IndexListExpr:
		return ast.Unparen(x.X)
	default:
		return x
	}
}

// mayMutate guesses by its name whether a function whose body is unknown writes its first operand.
func (c *Code) mayMutate(fn *types.Func) bool {
	if !mutator.MatchString(fn.Name()) {
		return false
	}
	path := fn.Pkg().Path()
	if isStandard := !strings.Contains(path, ".") && !c.packages[path]; isStandard {
		return container.MatchString(fn.FullName())
	}
	receiver := fn.Signature().Recv()
	return receiver != nil && isReference(receiver.Type())
}

// parameters returns the receiver and the parameters. A nil function has none.
func (f *function) parameters() (list []*types.Var) {
	if f == nil {
		return nil
	}
	signature := f.Info.Defs[f.decl.Name].(*types.Func).Signature()
	if signature.Recv() != nil {
		list = append(list, signature.Recv())
	}
	return slices.AppendSeq(list, signature.Params().Variables())
}

// writes returns the package variables that a function writes, and the parameters through which it writes.
func (f *function) writes() map[*types.Var]bool {
	if f.written == nil {
		f.written = map[*types.Var]bool{} // which also ends a recursion
		ast.Inspect(f.decl.Body, func(n ast.Node) bool {
			for _, x := range f.Package.written(n) {
				f.written[f.owner(x.Expr, x.indirect)] = true
			}
			return !f.calls(n, "(*sync.Once).Do")
		})
	}
	return f.written
}

// owner returns the package variable or the parameter that a write to x changes. For a local variable it returns that
// variable or nil.
func (p *Package) owner(x ast.Expr, indirect bool) *types.Var {
	within := func(x ast.Expr) *types.Var { return p.owner(x, indirect || isReference(p.Info.TypeOf(x))) }
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		v, _ := p.Info.Uses[x].(*types.Var)
		switch {
		case v == nil || v.Kind() == types.PackageVar:
			return v
		case !indirect:
			return nil
		case p.code.values[v] != nil && isReference(v.Type()):
			return p.owner(p.code.values[v], true)
		}
		return v
	case *ast.SelectorExpr:
		if p.Info.Selections[x] == nil { // a name from another package
			return p.owner(x.Sel, indirect)
		}
		return within(x.X)
	case *ast.IndexExpr:
		return within(x.X)
	case *ast.SliceExpr:
		return p.owner(x.X, isReference(p.Info.TypeOf(x.X)))
	case *ast.StarExpr:
		return within(x.X)
	case *ast.TypeAssertExpr:
		return within(x.X)
	case *ast.UnaryExpr:
		if x.Op == token.AND {
			return p.owner(x.X, false)
		}
	case *ast.CallExpr: // it may return a package variable
		if f := p.callee(x); f != nil && !f.visited {
			f.visited = true
			defer func() { f.visited = false }()
			return f.owner(f.result(), indirect)
		}
	}
	return nil
}

// isReference reports whether the copies of a value share what it refers to.
func isReference(t types.Type) bool {
	if t == nil {
		return false
	}
	return gocode.Is[*types.Pointer](t) || gocode.Is[*types.Map](t) || gocode.Is[*types.Slice](t) || gocode.Is[*types.Chan](t) || types.IsInterface(t)
}

// isState reports whether v is a package variable that may hold the state of a node.
func (c *Code) isState(v *types.Var) bool {
	if v == nil || v.Kind() != types.PackageVar || c.isUtility(v.Pkg().Path()) {
		return false
	}
	kind := types.TypeString(v.Type(), (*types.Package).Name)
	return !logger.MatchString(shortName(v)+" "+kind) && strings.TrimPrefix(kind, "*") != "sync.Pool"
}

// stateIn returns the variable that n names if [Code.isState] holds for it, and otherwise nil.
func (p *Package) stateIn(n ast.Node) *types.Var {
	id, _ := n.(*ast.Ident)
	if sel, ok := n.(*ast.SelectorExpr); ok {
		id = sel.Sel
	}
	if v, _ := p.Info.ObjectOf(id).(*types.Var); p.code.isState(v) {
		return v
	}
	return nil
}
