package expr

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// Operands checks expressions where they will stand.
func (b *Builder) Operands(list []annot.Expr) []Operand {
	all := make([]Operand, len(list))
	for i := range list {
		all[i] = b.Operand(&list[i])
	}
	return all
}

// Operand checks an expression where it will stand.
func (b *Builder) Operand(e *annot.Expr) Operand {
	info := &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Uses:       map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}
	x := Operand{Expr: e, Text: e.Text, info: info, Type: types.Typ[types.Invalid], Kind: Other}
	if strings.Contains(x.Text, "//") || strings.Contains(x.Text, "/*") {
		x.Text = types.ExprString(e.Node) // a comment would swallow what is inserted after it
	}
	if err := types.CheckExpr(b.Program.Fset, b.Package.Types, b.Pos, e.Node, info); err != nil {
		b.typeError(e, err, info)
		return x
	}
	tv := info.Types[e.Node]
	x.Type, x.IsNil, x.Value = tv.Type, tv.IsNil(), tv.Value
	switch {
	case tv.IsType():
		b.Fail(e, token.NoPos, "write a value", "%s is a type", e.Text)
		return x
	case tv.IsNil():
		return x
	case !tv.IsValue():
		b.Fail(e, token.NoPos, "write a value", "%s has no value", e.Text)
		return x
	}
	x.Kind = KindOf(tv.Type)
	if b.tooNew(e, info) || b.earlyRead(e, info) {
		return x
	}
	if !b.Vouched && !b.pure(e, info) {
		return x
	}
	switch lock := gocode.FindPart(tv.Type, isLock); {
	case isAtomic(tv.Type):
		b.Fail(e, token.NoPos, "write "+x.Text+".Load()", "%s must not be copied", b.Describe(x))
	case lock != nil:
		b.Fail(e, token.NoPos, "name the fields that matter", "%s holds a %s, which must not be copied", b.Describe(x), b.TypeString(lock))
	default:
		b.assess(e.Node, info)
	}
	return x
}

// typeError reports what go/types says, at its place in the directive.
func (b *Builder) typeError(e *annot.Expr, err error, info *types.Info) {
	var te types.Error
	if !errors.As(err, &te) {
		b.Fail(e, token.NoPos, "", "%v", err)
		return
	}
	hint := b.unexportedHint(e, te.Pos, info)
	if name, undefined := strings.CutPrefix(te.Msg, "undefined: "); undefined {
		hint = b.undefinedHint(e, te.Pos, name)
	} else if name, isType := strings.CutSuffix(te.Msg, " (type) is not an expression"); isType && hint == "" {
		if hint = b.unseenHint(name); hint != "" {
			hint = "the variable is " + hint
		}
	}
	b.Fail(e, te.Pos, hint, "%s", te.Msg)
}

// unexportedHint says where the name at pos is declared, if it belongs to
// another package that does not export it.
func (b *Builder) unexportedHint(e *annot.Expr, pos token.Pos, info *types.Info) string {
	for sel := range gocode.Nodes[*ast.SelectorExpr](e.Node) {
		t := info.TypeOf(sel.X)
		if sel.Sel.Pos() != pos || t == nil {
			continue
		}
		named, ok := types.Unalias(gocode.Deref(t)).(*types.Named)
		if !ok || named.Obj().Pkg() == nil {
			break
		}
		obj, _, _ := types.LookupFieldOrMethod(t, true, named.Obj().Pkg(), sel.Sel.Name)
		if obj != nil && !obj.Exported() && obj.Pkg() != b.Package.Types {
			at := b.Program.Fset.PositionFor(obj.Pos(), false)
			return fmt.Sprintf("package %s does not export it, declared at %s:%d", obj.Pkg().Name(), b.Program.Show(at.Filename), at.Line)
		}
	}
	return ""
}

// undefinedHint says why a name that exists is not seen here.
func (b *Builder) undefinedHint(e *annot.Expr, pos token.Pos, name string) string {
	if hint := b.unseenHint(name); hint != "" {
		return hint
	}
	if !isPackageRef(e.Node, pos) {
		return b.near(name)
	}
	if name == "C" && b.cgo() {
		return "an annotation cannot name what is C's; a variable of the program can have its type, and int64(x) converts one"
	}
	file := filepath.Base(b.File)
	for _, imp := range b.Source.Imports {
		path := gocode.ImportPath(imp)
		if imp.Name != nil && (path == name || strings.HasSuffix(path, "/"+name)) {
			return fmt.Sprintf("%s imports %s as %s", file, path, imp.Name.Name)
		}
	}
	return fmt.Sprintf("package %s is not imported by %s", name, file)
}

// near is the hint that names what the package or the function declares, or what
// else the expression may name, when it reads much the same.
func (b *Builder) near(name string) string {
	names := append(b.Package.Types.Scope().Names(), b.Names...)
	for s := b.Package.Types.Scope().Innermost(b.Pos); s != nil && s != b.Package.Types.Scope(); s = s.Parent() {
		names = append(names, s.Names()...)
	}
	if near := spell.Nearest(name, names); near != "" {
		return "did you mean " + near + "?"
	}
	return ""
}

// unseenHint says where in the function a variable of that name is declared, if
// there is one.
func (b *Builder) unseenHint(name string) string {
	if b.In == nil {
		return ""
	}
	for id := range gocode.Nodes[*ast.Ident](b.In) {
		obj, defined := b.Package.TypesInfo.Defs[id] // nil for the variable of a type switch
		if _, label := obj.(*types.Label); id.Name != name || !defined || label {
			continue
		}
		where := "in a block that does not contain the annotation"
		if id.Pos() >= b.Pos {
			where = "after the annotation"
		}
		at := b.Program.Fset.PositionFor(id.Pos(), b.cgo())
		return fmt.Sprintf("declared at %s:%d, %s", b.Program.Show(at.Filename), at.Line, where)
	}
	return ""
}

// isPackageRef reports whether the name at pos is what a selector selects from.
func isPackageRef(e ast.Expr, pos token.Pos) bool {
	for sel := range gocode.Nodes[*ast.SelectorExpr](e) {
		if id, ok := sel.X.(*ast.Ident); ok && id.Pos() == pos {
			return true
		}
	}
	return false
}
