package mutant

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// comparisons has, for each operator, the opposite one, the one that is off by one, and the name of the
// glue that chooses between those two.
var comparisons = map[token.Token]struct {
	opposite, near token.Token
	glue           string
}{
	token.EQL: {opposite: token.NEQ},
	token.NEQ: {opposite: token.EQL},
	token.LSS: {token.GEQ, token.LEQ, "lt"},
	token.LEQ: {token.GTR, token.LSS, "le"},
	token.GTR: {token.LEQ, token.GEQ, "gt"},
	token.GEQ: {token.LSS, token.GTR, "ge"},
}

// comparison adds the places of a binary expression. The glue returns bool, so it leaves alone one that is
// constant, or has a named type.
func (w *walker) comparison(x *ast.BinaryExpr) {
	c, compares := comparisons[x.Op]
	tv := w.Info.Types[x]
	if !compares || tv.Type == nil || tv.Value != nil || !types.Identical(types.Default(tv.Type), types.Typ[types.Bool]) {
		return
	}
	if w.Info.Types[x.X].IsNil() || w.Info.Types[x.Y].IsNil() {
		w.errorTest(x)
		return
	}
	with := func(op token.Token) string {
		return w.between(x.Pos(), x.OpPos) + op.String() + w.between(x.OpPos+token.Pos(len(x.Op.String())), x.End())
	}
	if sign := w.signOf(x); c.glue != "" && sign != "" {
		convert := "@" + sign + "64("
		w.add(OffByOne, x, with(c.near), Edit{Node: x, Open: "@" + c.glue + sign + "(#, " + convert, Operator: "), " + convert, Close: "))"})
	}
	w.add(Negated, x, with(c.opposite), Edit{Node: x, Open: "@negate(#, ", Close: ")"})
}

// signOf returns i or u if the operands of a comparison are signed or unsigned integers, and else "".
func (w *walker) signOf(x *ast.BinaryExpr) string {
	if slices.ContainsFunc([]ast.Expr{x.X, x.Y}, hasShift) { // a conversion would give an untyped constant on its left another type
		return ""
	}
	switch t, _ := w.Info.TypeOf(x.X).Underlying().(*types.Basic); {
	case t == nil || t.Info()&types.IsInteger == 0:
		return ""
	case t.Info()&types.IsUnsigned != 0:
		return "u"
	}
	return "i"
}

func hasShift(e ast.Expr) bool {
	for x := range gocode.Nodes[*ast.BinaryExpr](e) {
		if x.Op == token.SHL || x.Op == token.SHR {
			return true
		}
	}
	return false
}

// errorTest adds the place of a comparison with nil, if that is of an error.
func (w *walker) errorTest(x *ast.BinaryExpr) {
	if !types.Identical(w.Info.TypeOf(x.X), errorType) && !types.Identical(w.Info.TypeOf(x.Y), errorType) {
		return
	}
	if x.Op == token.NEQ {
		w.add(IgnoredError, x, "false", Edit{Node: x, Open: "@failed(#, ", Close: ")"})
	} else {
		w.add(IgnoredError, x, "true", Edit{Node: x, Open: "@succeeded(#, ", Close: ")"})
	}
}

// syncNames are those of the functions and methods that make writes durable.
var syncNames = []string{"Sync", "SyncData", "Fsync", "Fdatasync", "Datasync"}

// sync adds the place of a call, if that is an fsync: of an os.File, of an interface that stands for a file,
// or of a descriptor. The call of a function that wraps one is none, since the wrapper has the place.
func (w *walker) sync(call *ast.CallExpr) {
	fn, _ := typeutil.Callee(w.Info, call).(*types.Func)
	if fn == nil || fn.Pkg() == nil || !slices.Contains(syncNames, fn.Name()) {
		return
	}
	sig, _ := w.Info.TypeOf(call.Fun).(*types.Signature)
	if sig == nil || sig.Results().Len() != 1 || !types.Identical(sig.Results().At(0).Type(), errorType) {
		return
	}
	glue, receiver := "", fn.Signature().Recv()
	switch path, params := fn.Pkg().Path(), sig.Params(); {
	case params.Len() == 0 && receiver != nil && (path == "os" || types.IsInterface(receiver.Type())):
		glue = "@sync(#, "
	case params.Len() == 1 && receiver == nil && types.Identical(params.At(0).Type(), types.Typ[types.Int]):
		glue = "@syncfd(#, "
	default:
		return
	}
	edit := Edit{Node: call.Fun, Open: glue, Close: ")"}
	switch s := w.open[len(w.open)-2].(type) {
	case *ast.ExprStmt, *ast.DeferStmt, *ast.GoStmt:
		w.add(DroppedSync, s, "", edit)
	default:
		w.add(DroppedSync, call, "error(nil)", edit)
	}
}
