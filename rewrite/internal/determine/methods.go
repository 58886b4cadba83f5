package determine

import (
	"go/ast"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// method handles the selection of a method of another package.
func (e *editor) method(sel *ast.SelectorExpr, s *types.Selection) {
	fn, ok := s.Obj().(*types.Func)
	if !ok || fn.Pkg() == nil || fn.Pkg() == e.Types {
		return
	}
	switch fn.FullName() {
	case "(*sync.Map).Range":
		e.wrapReceiver(sel, s, "SyncMap")
	case "(*sync.Map).Store", "(*sync.Map).LoadOrStore", "(*sync.Map).Swap":
		if call := e.callOf(sel); call != nil && s.Kind() == types.MethodVal {
			e.insertedKey(call.Args[0])
		}
	case "(reflect.Value).MapKeys", "(reflect.Value).Seq", "(reflect.Value).Seq2":
		e.wrapReceiver(sel, s, "Reflected")
	case "(reflect.Value).MapRange":
		if e.onlyIterates(sel) {
			e.wrapReceiver(sel, s, "Reflected")
		} else {
			e.mark(sel, realOrder.named(types.ExprString(sel)))
		}
	default:
		e.unreplaced(sel, fn)
	}
}

// wrapReceiver selects a method from another value, which a method of a place makes of the receiver:
//
//	n.peers.Range(f)
//	ijongo_p0.SyncMap(&n.peers).Range(f)
func (e *editor) wrapReceiver(sel *ast.SelectorExpr, s *types.Selection, wrapper string) {
	what := types.ExprString(sel)
	fields := gocode.Embedded(s)
	isHidden := slices.ContainsFunc(fields, func(f *types.Var) bool { return !f.Exported() && f.Pkg() != e.Types })
	if isHidden || s.Kind() == types.MethodExpr {
		e.mark(sel, realOrder.named(what))
		return
	}
	receiver := s.Recv()
	path := ""
	for _, f := range fields {
		receiver = f.Type()
		path += "." + f.Name()
	}
	isPointer := gocode.Is[*types.Pointer](receiver)
	wantsPointer := gocode.Is[*types.Pointer](s.Obj().(*types.Func).Signature().Recv().Type())
	operator := ""
	if wantsPointer && !isPointer {
		operator = "&"
	} else if isPointer && !wantsPointer {
		operator = "*"
	}
	place := e.newPlace(sel.Sel.Pos(), sel.Sel.Name, equalKeys.named(what))
	e.Insert(e.offset(sel.X.Pos()), place+"."+wrapper+"("+operator)
	e.Insert(e.offset(sel.X.End()), path+")")
}

// onlyIterates reports whether the visited MapRange is in a statement like it := v.MapRange(), and only Next, Key
// and Value of that variable are used. Then its type does not matter.
func (e *editor) onlyIterates(sel *ast.SelectorExpr) bool {
	if e.callOf(sel) == nil {
		return false
	}
	assign, ok := e.parents[len(e.parents)-2].(*ast.AssignStmt)
	if !ok || len(assign.Lhs) != 1 {
		return false
	}
	name, _ := assign.Lhs[0].(*ast.Ident)
	iterator := e.Info.Defs[name]
	only := iterator != nil
	ast.PreorderStack(e.parents[0], nil, func(n ast.Node, parents []ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && only && e.Info.Uses[id] == iterator {
			use, ok := parents[len(parents)-1].(*ast.SelectorExpr)
			only = ok && slices.Contains([]string{"Next", "Key", "Value"}, use.Sel.Name)
		}
		return only
	})
	return only
}
