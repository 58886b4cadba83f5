package expr

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// Most expressions can only panic because a pointer is nil, in r.Term say. A
// test for nil does then what a deferred function would, for less.

// assess notes whether evaluating an expression may panic, and which pointers
// must not be nil for it not to.
func (b *Builder) assess(e ast.Expr, info *types.Info) {
	if mayPanic(e, info) {
		d := derefs{b: b, info: info}
		ast.Walk(&d, e)
		b.wild = b.wild || d.wild
	}
}

// derefs collects the pointers that an expression follows.
type derefs struct {
	b    *Builder
	info *types.Info
	wild bool // whether it may panic otherwise
}

func (d *derefs) Visit(n ast.Node) ast.Visitor {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		if throughPointer(n, d.info) {
			d.follow(n.X, oneStep(d.info.Selections[n]))
			return nil
		}
	case *ast.StarExpr:
		d.follow(n.X, true)
		return nil
	case *ast.BinaryExpr:
		d.wild = d.wild || binaryPanics(n, d.info)
		if n.Op == token.LAND || n.Op == token.LOR {
			d.wild = d.wild || mayPanic(n.Y, d.info) // which need not be evaluated
			ast.Walk(d, n.X)
			return nil
		}
	case ast.Expr:
		d.wild = d.wild || panics(n, d.info)
	}
	if d.wild {
		return nil
	}
	return d
}

// follow notes that a pointer is followed: a variable, else it is not known
// what the text would do when it is evaluated twice.
func (d *derefs) follow(x ast.Expr, known bool) {
	id, ok := ast.Unparen(x).(*ast.Ident)
	if !ok || !known || !d.b.ownVariable(d.info.Uses[id]) {
		d.wild = true
		return
	}
	if !slices.Contains(d.b.pointers, id.Name) {
		d.wild = d.wild || d.b.Late // nobody can test it before
		d.b.pointers = append(d.b.pointers, id.Name)
	}
}

// oneStep reports whether a selection is of a field, and follows the pointer it
// selects from and no other.
func oneStep(s *types.Selection) bool {
	if !gocode.Is[*types.Pointer](s.Recv()) || s.Kind() != types.FieldVal {
		return false
	}
	isPointer := func(field *types.Var) bool { return gocode.Is[*types.Pointer](field.Type()) }
	return !slices.ContainsFunc(gocode.Embedded(s), isPointer)
}

// ownVariable reports whether a name is a variable of the function that the
// annotation stands in, which nothing changes between two looks at it.
func (b *Builder) ownVariable(obj types.Object) bool {
	v, ok := obj.(*types.Var)
	if !ok || b.In == nil || v.Pos() < b.In.Pos() || v.Pos() >= b.In.End() || b.nilIsHidden() {
		return false
	}
	own := true
	ast.Inspect(b.In, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.UnaryExpr:
			own = own && (n.Op != token.AND || !b.is(n.X, v))
		case *ast.FuncLit:
			own = own && (n == b.In || !b.assigns(n, v))
		}
		return own
	})
	return own
}

// assigns reports whether a function literal assigns to a variable.
func (b *Builder) assigns(lit *ast.FuncLit, v *types.Var) bool {
	found := false
	ast.Inspect(lit.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			found = found || slices.ContainsFunc(n.Lhs, func(e ast.Expr) bool { return b.is(e, v) })
		case *ast.RangeStmt:
			found = found || n.Key != nil && b.is(n.Key, v) || n.Value != nil && b.is(n.Value, v)
		}
		return !found
	})
	return found
}

func (b *Builder) is(e ast.Expr, v *types.Var) bool {
	id, ok := ast.Unparen(e).(*ast.Ident)
	return ok && b.Package.TypesInfo.Uses[id] == v
}

// nilIsHidden reports whether nil is something else where the annotation stands.
func (b *Builder) nilIsHidden() bool {
	scope := b.Package.Types.Scope().Innermost(b.Pos)
	if scope == nil {
		return true
	}
	_, obj := scope.LookupParent("nil", b.Pos)
	return obj != types.Universe.Lookup("nil")
}

// Followed are the pointers that have been noted, which are noted no more.
func (b *Builder) Followed() []string {
	list := b.pointers
	b.pointers = nil
	return list
}

// Wild reports whether an expression may panic otherwise than by a nil pointer.
func (b *Builder) Wild() bool { return b.wild }

// IfNil is a statement that returns failed if one of the pointers is nil. Where
// more may panic, a deferred function sees to that, too.
func (b *Builder) IfNil(pointers []string, failed string) string {
	if len(pointers) == 0 || b.wild {
		return ""
	}
	return "if " + strings.Join(pointers, " == nil || ") + " == nil { return " + failed + " }; "
}

// A Guard is what must hold for a statement to run.
type Guard struct {
	If        string   // the text of a condition; empty without one
	Parts     Parts    // of that condition, if the first false one is reported
	IfFollows []string // the pointers that the condition follows
	Follows   []string // the pointers that the statement follows
	Wild      bool     // whether one of the two may panic otherwise than by a nil pointer
}

// Untested are the pointers that b has noted, but for those that the guard
// tests.
func (g *Guard) Untested(b *Builder) []string {
	return slices.DeleteFunc(b.Followed(), func(name string) bool {
		return !g.Wild && (slices.Contains(g.IfFollows, name) || slices.Contains(g.Follows, name))
	})
}

// Around is the statement under the guard, deferred at an exit. A visit that is
// skipped is counted for the annotation with that ID, or if what is "group" for
// the covergroup:
//
//	if r != nil { if (r.up) { stmt } } else { ijongo_skip(7) }
//	ijongo_evaluate(func() { defer ijongo_guard(7); if (a[i] > 0) { stmt } })
//
// The frame of ijongo_evaluate tells the scheduler of nodes not to stop at the atomics that the expression reads.
func (g *Guard) Around(p *Package, what string, id int, exit bool, stmt string) string {
	call := func(name string, args ...string) string {
		number := p.Annotation
		if what == "group" {
			number = p.Group
		}
		return p.Use(name+what) + "(" + strings.Join(append([]string{number(id)}, args...), ", ") + ")"
	}
	under := func(stmt string) string {
		switch {
		case len(g.Parts) > 0:
			return g.Parts.around(p, func(part int, margin string) string { return call("miss", fmt.Sprint(part), margin) }, stmt)
		case g.If != "":
			return "if (" + g.If + ") { " + stmt + " }"
		}
		return stmt
	}
	switch {
	case g.Wild:
		stmt = fmt.Sprintf("defer %s; %s", call("guard"), under(stmt))
	case len(g.IfFollows)+len(g.Follows) > 0:
		skip := call("skip")
		stmt = unlessNil(g.IfFollows, under(unlessNil(g.Follows, stmt, skip)), skip)
	default:
		stmt = under(stmt)
	}
	if p.Hide {
		stmt = "defer " + p.Use("hide") + "()(); " + stmt
	}
	switch {
	case g.Wild:
		stmt = p.Use("evaluate") + "(func() { " + stmt + " })"
	case exit || p.Hide:
		stmt = "func() { " + stmt + " }()"
	}
	if exit {
		return "defer " + stmt
	}
	return stmt
}

// unlessNil is a statement that runs if the pointers that it follows are not
// nil, and one that runs if one is.
func unlessNil(pointers []string, stmt, otherwise string) string {
	if len(pointers) == 0 {
		return stmt
	}
	return "if " + strings.Join(pointers, " != nil && ") + " != nil { " + stmt + " } else { " + otherwise + " }"
}

// mayPanic reports whether evaluating e can panic.
func mayPanic(e ast.Expr, info *types.Info) bool {
	for x := range gocode.Nodes[ast.Expr](e) {
		if panics(x, info) {
			return true
		}
	}
	return false
}

// panics reports whether evaluating an expression can panic, once its operands
// have been.
func panics(e ast.Expr, info *types.Info) bool {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return throughPointer(e, info)
	case *ast.StarExpr, *ast.IndexExpr, *ast.SliceExpr, *ast.TypeAssertExpr:
		return true
	case *ast.BinaryExpr:
		return binaryPanics(e, info)
	case *ast.CallExpr:
		return !safeCall(e, info)
	}
	return false
}

func throughPointer(n *ast.SelectorExpr, info *types.Info) bool {
	s := info.Selections[n]
	if s == nil {
		return false // package.Name
	}
	return gocode.Is[*types.Pointer](s.Recv()) || s.Indirect() || types.IsInterface(s.Recv())
}

func binaryPanics(n *ast.BinaryExpr, info *types.Info) bool {
	x, y := info.Types[n.X], info.Types[n.Y]
	switch n.Op {
	case token.QUO, token.REM:
		return kindsOf(x.Type)&integers != 0 && (y.Value == nil || constant.Sign(y.Value) == 0)
	case token.SHL, token.SHR:
		return y.Value == nil && kindsOf(y.Type)&(1<<Int) != 0
	case token.EQL, token.NEQ:
		return !x.IsNil() && !y.IsNil() && (holdsInterface(x.Type) || holdsInterface(y.Type))
	}
	return false
}

// holdsInterface reports whether comparing values of t may compare what is in an
// interface, which panics for some dynamic types.
func holdsInterface(t types.Type) bool { return gocode.FindPart(t, types.IsInterface) != nil }

// safeCall reports whether a call is a conversion between basic types, or a
// builtin.
func safeCall(n *ast.CallExpr, info *types.Info) bool {
	tv := info.Types[n.Fun]
	return tv.IsBuiltin() || tv.IsType() && gocode.Is[*types.Basic](tv.Type)
}
