package client

import (
	"go/ast"
	"go/types"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Calls is the package that makes moves of a client's methods.
const Calls = module.Runtime + "/calls"

// Uses are the types that a harness hands to package calls.
type Uses struct {
	Clients []types.Type
	Funcs   []*types.Signature // that it lists
}

// Find adds the uses in a file.
func (u *Uses) Find(file *ast.File, info *types.Info) {
	for kv := range gocode.Nodes[*ast.KeyValueExpr](file) {
		u.add(kv.Key, kv.Value, info)
	}
	for s := range gocode.Nodes[*ast.AssignStmt](file) {
		for i, lhs := range s.Lhs {
			if sel, ok := lhs.(*ast.SelectorExpr); ok && len(s.Lhs) == len(s.Rhs) {
				u.add(sel.Sel, s.Rhs[i], info)
			}
		}
	}
}

// add notes a value, if it goes to a field of calls.Client.
func (u *Uses) add(field, value ast.Expr, info *types.Info) {
	name, _ := field.(*ast.Ident)
	v, _ := info.Uses[name].(*types.Var)
	if v == nil || !v.IsField() || v.Pkg().Path() != Calls {
		return
	}
	switch v.Name() {
	case "Connect":
		if f, ok := info.TypeOf(value).Underlying().(*types.Signature); ok && f.Results().Len() > 0 {
			u.Clients = append(u.Clients, f.Results().At(0).Type())
		}
	case "Funcs":
		for kv := range gocode.Nodes[*ast.KeyValueExpr](value) {
			if f, ok := info.TypeOf(kv.Value).(*types.Signature); ok {
				u.Funcs = append(u.Funcs, f)
			}
		}
	}
}
