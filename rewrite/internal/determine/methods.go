package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// editMethodUse edits or marks the use of a method whose result depends on the order of a map or on the clock.
// It leaves other selections alone. The strings such as "SyncMap" name methods of seeded.Place; see wrapReceiver.
func (e *editor) editMethodUse(sel *ast.SelectorExpr, s *types.Selection) {
	fn, ok := s.Obj().(*types.Func)
	if !ok {
		return
	}
	if mayBeSyncMapRange(fn) {
		e.wrapIteration(sel, s, "Ranger")
		return
	}
	if fn.Pkg() == nil || fn.Pkg() == e.Types {
		return
	}
	switch fn.FullName() {
	case "(*sync.Map).Range":
		e.wrapIteration(sel, s, "SyncMap")
	case "(*sync.Map).Store", "(*sync.Map).LoadOrStore", "(*sync.Map).Swap":
		if call := e.callOf(sel); call != nil && s.Kind() == types.MethodVal {
			e.insertedKey(call.Args[0])
		}
	case "(reflect.Value).MapKeys", "(reflect.Value).Seq", "(reflect.Value).Seq2":
		e.wrapIteration(sel, s, "Reflected")
	case "(reflect.Value).MapRange":
		if e.onlyIterates(sel) {
			e.wrapIteration(sel, s, "Reflected")
		} else {
			e.markHazard(sel, realOrder.named(types.ExprString(sel)))
		}
	case "(time.Time).Add", "(time.Time).Sub", "(time.Time).After", "(time.Time).Before", "(time.Time).Compare":
		if !e.RealClock && e.canNameReceiver(s) {
			e.wrapReceiver(sel, s, "Time", foreignTime)
		}
	default:
		e.unreplaced(sel, fn)
	}
}

// mayBeSyncMapRange reports whether fn is an interface's method Range(func(any, any) bool), so that the value behind
// the interface may be a sync.Map.
func mayBeSyncMapRange(fn *types.Func) bool {
	if fn.Name() != "Range" || !types.IsInterface(fn.Signature().Recv().Type()) {
		return false
	}
	signature := func(results *types.Tuple, params ...*types.Var) *types.Signature {
		return types.NewSignatureType(nil, nil, nil, types.NewTuple(params...), results, false)
	}
	param := func(t types.Type) *types.Var { return types.NewParam(token.NoPos, nil, "", t) }
	anyParam := param(types.Universe.Lookup("any").Type())
	boolResult := types.NewTuple(param(types.Typ[types.Bool]))
	callback := signature(boolResult, anyParam, anyParam)
	return types.Identical(fn.Type(), signature(nil, param(callback)))
}

// wrapIteration is wrapReceiver for a method that iterates over a map.
func (e *editor) wrapIteration(sel *ast.SelectorExpr, s *types.Selection, wrapper string) {
	if e.canNameReceiver(s) {
		e.wrapReceiver(sel, s, wrapper, equalKeys)
	} else {
		e.markHazard(sel, realOrder.named(types.ExprString(sel)))
	}
}

// canNameReceiver reports whether an edit can write the receiver of a method as an expression. It cannot for a method
// expression, or if the method is promoted through an unexported field of another package.
func (e *editor) canNameReceiver(s *types.Selection) bool {
	isHidden := func(f *types.Var) bool { return !f.Exported() && f.Pkg() != e.Types }
	return s.Kind() == types.MethodVal && !slices.ContainsFunc(gocode.Embedded(s), isHidden)
}

// wrapReceiver passes the receiver of a method through wrapper, which is a method of seeded.Place. For "SyncMap":
//
//	n.peers.Range(f)
//	ijongo_p0.SyncMap(&n.peers).Range(f)
func (e *editor) wrapReceiver(sel *ast.SelectorExpr, s *types.Selection, wrapper string, h Hazard) {
	receiver := s.Recv()
	path := "" // for a promoted method, the embedded fields that lead to its receiver, such as ".Map"
	for _, f := range gocode.Embedded(s) {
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
	place := e.newPlace(sel.Sel.Pos(), sel.Sel.Name, h.named(types.ExprString(sel)))
	e.Insert(e.offset(sel.X.Pos()), place+"."+wrapper+"("+operator)
	e.Insert(e.offset(sel.X.End()), path+")")
}

// onlyIterates reports whether the visited MapRange is in a statement like it := v.MapRange(), and only Next, Key
// and Value of that variable are used. Then an iterator of another type can replace the reflect.MapIter.
func (e *editor) onlyIterates(sel *ast.SelectorExpr) bool {
	if e.callOf(sel) == nil {
		return false
	}
	assign, ok := e.grandparent().(*ast.AssignStmt)
	if !ok || len(assign.Lhs) != 1 {
		return false
	}
	name, _ := assign.Lhs[0].(*ast.Ident)
	iterator := e.Info.Defs[name]
	declaration := e.parents[0]
	return iterator != nil && e.onlySelects(declaration, iterator, "Next", "Key", "Value")
}

// onlySelects reports whether every use of a variable within root selects one of the methods.
func (e *editor) onlySelects(root ast.Node, variable types.Object, methods ...string) bool {
	only := true
	ast.PreorderStack(root, nil, func(n ast.Node, parents []ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && only && e.Info.Uses[id] == variable {
			use, ok := parents[len(parents)-1].(*ast.SelectorExpr)
			only = ok && slices.Contains(methods, use.Sel.Name)
		}
		return only
	})
	return only
}
