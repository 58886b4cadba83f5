package violated

import (
	"go/ast"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Outline says what the source of a fuzz function shows of its checks, beside their names.
type Outline struct {
	Calls wire.Calls `json:",omitempty"`

	// A draft of ijongo init has these until it is filled in.
	EmptyOps   []string `json:",omitempty"` // the names of the operations of nodes whose functions have no statement
	Unattached []string `json:",omitempty"` // the variables with a workload to which no code refers
}

func (o *Outline) isZero() bool { return len(o.Calls)+len(o.EmptyOps)+len(o.Unattached) == 0 }

// outline adds what the code that a fuzz function reaches shows.
func (p program) outline(o *Outline, fuzz symbol, code []declaration) {
	for _, d := range code {
		for id := range gocode.Nodes[*ast.Ident](d.Node) {
			if f, ok := d.Uses[id].(*types.Func); ok && (isMethodOf(f, "Env") || isViolated(f) && isAbstract(f)) {
				o.Calls = append(o.Calls, f.Name())
			}
		}
		for call := range gocode.Nodes[*ast.CallExpr](d.Node) {
			if name, ok := emptyOp(d, call, code); ok {
				o.EmptyOps = append(o.EmptyOps, name)
			}
		}
	}
	for s, declarations := range p {
		if s.path == fuzz.path && isWorkload(declarations[0], s.name) && !p.refersTo(s) {
			o.Unattached = append(o.Unattached, s.name)
		}
	}
	for _, list := range []*[]string{(*[]string)(&o.Calls), &o.EmptyOps, &o.Unattached} {
		slices.Sort(*list)
		*list = slices.Compact(*list)
	}
}

// refersTo reports whether any declaration uses a symbol.
func (p program) refersTo(s symbol) bool {
	for _, declarations := range p {
		for _, d := range declarations {
			for id := range gocode.Nodes[*ast.Ident](d.Node) {
				if used, _ := symbolOf(d.Uses[id]); used == s {
					return true
				}
			}
		}
	}
	return false
}

// isMethodOf reports whether f is a method of a type of package nodes.
func isMethodOf(f *types.Func, typeName string) bool {
	return strings.HasPrefix(f.FullName(), "(*"+module.Runtime+"/nodes."+typeName+"[")
}

// isAbstract reports whether f is a method of an interface.
func isAbstract(f *types.Func) bool {
	receiver := f.Signature().Recv()
	return receiver != nil && types.IsInterface(receiver.Type())
}

// emptyOp returns the name of the operation that a call declares, and reports whether its function is empty.
func emptyOp(d declaration, call *ast.CallExpr, code []declaration) (name string, isEmpty bool) {
	f, ok := typeutil.Callee(d.Info, call).(*types.Func)
	if !ok || f.Name() != "Op" || !isMethodOf(f, "Cluster") || len(call.Args) < 2 {
		return "", false
	}
	if body := bodyOf(d, call.Args[1], code); body == nil || len(body.List) > 0 {
		return "", false
	}
	c := collector{Info: d.Info}
	if text, ok := c.constantText(call.Args[0]); ok {
		return strconv.Quote(text), true
	}
	return types.ExprString(call.Args[0]), true
}

// bodyOf returns the body of the function that an expression is or names, or nil if that is not known.
func bodyOf(d declaration, function ast.Expr, code []declaration) *ast.BlockStmt {
	var name *ast.Ident
	switch x := ast.Unparen(function).(type) {
	case *ast.FuncLit:
		return x.Body
	case *ast.SelectorExpr:
		name = x.Sel
	case *ast.Ident:
		name = x
	}
	f, ok := d.Uses[name].(*types.Func)
	if !ok {
		return nil
	}
	for _, other := range code {
		if decl, ok := other.Node.(*ast.FuncDecl); ok && other.Defs[decl.Name] == f.Origin() {
			return decl.Body
		}
	}
	return nil
}

// isWorkload reports whether a declaration gives a name to a variable of the runtime's types that have a method Attach.
func isWorkload(d declaration, name string) bool {
	spec, ok := d.Node.(*ast.ValueSpec)
	return ok && slices.ContainsFunc(spec.Names, func(id *ast.Ident) bool {
		v, ok := d.Defs[id].(*types.Var)
		if !ok || id.Name != name {
			return false
		}
		attach, _, _ := types.LookupFieldOrMethod(v.Type(), true, nil, "Attach")
		return attach != nil && strings.HasPrefix(attach.Pkg().Path(), module.Runtime+"/")
	})
}
