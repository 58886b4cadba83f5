package simulate

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// PlanSenders lets each function through which a node may get a message say whether it reads the sender. A harness that
// does not leaves it to the transport to check the author in a message, so a liar must not name another. No run can
// show that, because code that fails to compare the two behaves in the same way.
func (dt *Determiner) PlanSenders() {
	if !dt.Determinism.OfNodes {
		return
	}
	for _, f := range load.FilesOf(slices.Concat(dt.Pkgs, dt.Seeded, dt.TestPkgs)) {
		if f.Cgo != nil || f.Pkg.Mod != dt.Main && f.Pkg.Imports[module.Runtime+"/nodes"] == nil {
			continue
		}
		info := f.Pkg.TypesInfo
		for _, fn := range gocode.Funcs(f.AST) {
			if obj := info.Defs[fn.Name]; obj != nil {
				noteSender(f, obj.Type(), fn.Body, fn.Recv != nil && fn.Name.Name == "Receive")
			}
		}
		for fn := range gocode.Nodes[*ast.FuncLit](f.AST) {
			noteSender(f, info.TypeOf(fn), fn.Body, false)
		}
	}
}

// noteSender edits a function if it can be the method Receive of a node, or the argument of Env.Serve.
func noteSender(f *load.File, t types.Type, body *ast.BlockStmt, isReceive bool) {
	sig, ok := t.(*types.Signature)
	if !ok || sig.Params().Len() != 2 || !types.Identical(sig.Params().At(0).Type(), types.Typ[types.Int]) {
		return
	}
	serves := types.IsInterface(sig.Params().At(1).Type()) && sig.Results().Len() == 2
	if !isReceive && !serves {
		return
	}
	use := probe.IgnoresSender
	if reads(f.Pkg.TypesInfo, body, sig.Params().At(0)) {
		use = probe.ReadsSender
	}
	f.InsertFirst(f.Tok.Offset(body.Lbrace)+1, fmt.Sprintf("%s(%d); ", f.Pkg.Use("sender"), use))
}

// reads reports whether code needs a variable for more than to send a reply, or to log it.
func reads(info *types.Info, code ast.Node, from *types.Var) bool {
	var idle []ast.Expr
	for n := range ast.Preorder(code) {
		switch n := n.(type) {
		case *ast.CallExpr:
			switch fn := typeutil.StaticCallee(info, n); {
			case fn == nil:
			case fn.Origin().FullName() == "(*"+module.Runtime+"/nodes.Env[M]).Send":
				idle = append(idle, n.Args[0])
			case fn.Name() == "Logf":
				idle = append(idle, n.Args...)
			}
		case *ast.Ident:
			if info.Uses[n] == from && !slices.Contains(idle, ast.Expr(n)) {
				return true
			}
		}
	}
	return false
}
