package covergroup

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
)

// owner is the struct on whose field a member stands: the one that is written, or else the
// receiver, parameter or named result of the function that has its type.
func (at *Place) owner(m *member) (string, *annot.Error) {
	if at.Owner != "" {
		return at.Owner, nil
	}
	typ := m.field.Type
	decl := annot.DeclAround(at.Typed, at.Pos)
	if decl == nil {
		return "", annot.ErrorAt(m.Pos, "write a point below the group", "the group is sampled outside of a function")
	}
	for _, list := range []*ast.FieldList{decl.Recv, decl.Type.Params, decl.Type.Results} {
		found := at.fieldsOf(list, typ)
		if len(found) > 1 {
			return "", annot.ErrorAt(m.Pos, "write a point below the group", "%s has several of type %s: %s", at.Func, typ, strings.Join(found, ", "))
		}
		if len(found) == 1 {
			return found[0], nil
		}
	}
	return "", annot.ErrorAt(m.Pos, "write a point below the group, or sample it in a method of "+typ, "%s, where the group is sampled, has no receiver, parameter or named result of type %s", at.Func, typ)
}

// fieldsOf are the names in a list that are of a type of the package, or
// pointers to it, and that are seen at the place.
func (at *Place) fieldsOf(list *ast.FieldList, typ string) (names []string) {
	if list == nil {
		return nil
	}
	scope := at.Package.Types.Scope().Innermost(at.Pos)
	for _, f := range list.List {
		for _, id := range f.Names {
			obj := at.Package.TypesInfo.Defs[id]
			if obj == nil || !isNamed(obj.Type(), at.Package.Types, typ) {
				continue
			}
			if _, seen := scope.LookupParent(id.Name, at.Pos); seen == obj {
				names = append(names, id.Name)
			}
		}
	}
	return names
}

func isNamed(t types.Type, p *types.Package, name string) bool {
	named, ok := gocode.Indirect(t).(*types.Named)
	return ok && named.Obj().Name() == name && named.Obj().Pkg() == p
}

// pointExpr is the expression of the point where a group is sampled.
func (r *resolver) pointExpr(p *point, at *Place) (*annot.Expr, *annot.Error) {
	if len(p.Args) > 0 {
		return r.qualified(p.member, &p.Args[0], at)
	}
	owner, err := at.owner(p.member)
	if err != nil {
		return nil, err
	}
	e, fault := annot.NewExpr(owner+"."+p.field, p.Pos)
	if fault != nil {
		return nil, &annot.Error{Pos: p.Pos, Msg: fault.Error()}
	}
	return e, nil
}

// local is an expression of a member as it stands at a place: the points that
// it may name stand for their values, and the fields of a watched struct are
// those of the owner.
func (r *resolver) local(m *member, e *annot.Expr, at *Place, points ...*point) (*annot.Expr, *annot.Error) {
	values := map[string]string{}
	for _, p := range points {
		value, err := r.pointExpr(p, at)
		if err != nil {
			return nil, err
		}
		values[p.name] = "(" + value.Text + ")"
	}
	out, err := e.Substitute(func(name string) (string, bool) { text, ok := values[name]; return text, ok })
	if err != nil {
		return nil, &annot.Error{Pos: e.Pos, Msg: err.Error()}
	}
	return r.qualified(m, out, at)
}

// qualified is an expression of a member on a field with the fields of the
// struct as selections from its owner. Elsewhere it is what it is.
func (r *resolver) qualified(m *member, e *annot.Expr, at *Place) (*annot.Expr, *annot.Error) {
	if m.field == nil {
		return e, nil
	}
	if at.Owner != "" {
		return expr.QualifyWatched(e, at.Owner, m.field.Has)
	}
	owner, err := at.owner(m)
	if err != nil {
		return nil, err
	}
	return expr.Qualify(e, owner, m.field.Has)
}

// varying is a condition of a member as text at a place. It reports one that is
// the same for every sample.
func (r *resolver) varying(b *expr.Builder, m *member, cond *annot.Expr, at *Place, hint string, points ...*point) string {
	e, err := r.local(m, cond, at, points...)
	if err != nil {
		b.Errors = append(b.Errors, err)
		return ""
	}
	x := b.Operand(e)
	if len(b.Errors) == 0 && x.Value != nil {
		b.Fail(e, token.NoPos, hint, "%s is constant", cond.Text)
	}
	if len(b.Errors) > 0 {
		return ""
	}
	return b.Boolean(x)
}
