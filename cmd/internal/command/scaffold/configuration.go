package scaffold

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

var defaultName = regexp.MustCompile(`Default|Noo?[pO]|Null`)

// defaultOf returns the function without arguments that gives the usual value of a type, or nil. A store in memory is no
// such value, because a crash would empty it.
func (l *Library) defaultOf(t types.Type) (best *types.Func) {
	named := declared(t)
	if named == nil || !l.canSpell(named) || gocode.Is[*types.Basic](t) {
		return nil
	}
	isConfig := len(fieldsOf(t)) > 0
	for _, f := range objectsOf[*types.Func](named.Obj().Pkg()) {
		result, fails := made(f)
		isUsual := defaultName.MatchString(f.Name()) || isConfig && f.Name() == "New"+named.Obj().Name()
		if result == nil || fails || !isUsual || len(requiredParams(f)) > 0 {
			continue
		}
		fits := types.AssignableTo(result, t) || isConfig && types.Identical(declared(result), named)
		if fits && (best == nil || len(f.Name()) < len(best.Name())) {
			best = f
		}
	}
	return best
}

// configuration adds the statements that make and fill a struct of settings, and returns the argument, or "".
func (d *draft) configuration(s *setup, t types.Type) string {
	t = types.Unalias(t)
	named := declared(t)
	if named == nil || !gocode.Is[*types.Struct](named) || len(fieldsOf(t)) == 0 || !d.library.canSpell(t) {
		return ""
	}
	usual := d.library.defaultOf(t)
	if usual == nil && !slices.Contains(d.library.own, named.Obj().Pkg().Path()) {
		return ""
	}
	variable := d.local(s, named.Obj().Name())
	arg := variable
	var filled []types.Object
	if usual == nil {
		s.add("%s := %s // TODO: check the other fields", variable, d.literal(t, ""))
	} else {
		s.add("%s := %s.%s()", variable, d.qualifier(usual.Pkg()), usual.Name())
		filled = d.library.usedBy(usual)
		if result, _ := made(usual); types.Identical(types.NewPointer(result), t) {
			arg = "&" + variable
		} else if !types.Identical(result, t) {
			arg = "*" + variable
		}
	}
	for _, field := range fieldsOf(t) {
		isRequired := isReference(field.Type()) && !d.library.isOptional(field) && !slices.Contains(filled, types.Object(field))
		if text := d.value(s, field, isRequired); text != "" {
			s.add("%s.%s = %s", variable, field.Name(), text)
		} else if isRequired {
			s.add("// TODO: set %s.%s, if the library needs it.", variable, field.Name())
		}
	}
	return arg
}

// isOptional reports whether the library can do without a parameter or a field, and a harness can too. Without a
// transport a library would use the real network, and without a state machine there is little to check.
func (l *Library) isOptional(v *types.Var) bool {
	named := declared(v.Type())
	isEssential := named != nil && types.IsInterface(named) &&
		(transportName.MatchString(named.Obj().Name()) || machineName.MatchString(named.Obj().Name()))
	return l.traits.mayBeNil[strings.ToLower(v.Name())] && !isEssential
}

// isReference reports whether the use of a value of type t panics if that is nil.
func isReference(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Pointer, *types.Signature:
		return true
	case *types.Interface:
		return u.NumMethods() > 0
	}
	return false
}

// usedBy returns the objects that the body of a function names, if that is in the library's package.
func (l *Library) usedBy(f *types.Func) (list []types.Object) {
	if decl := gocode.Declaration(l.pkg.Syntax, l.pkg.TypesInfo, f); decl != nil {
		for id := range gocode.Nodes[*ast.Ident](decl) {
			list = append(list, l.pkg.TypesInfo.Uses[id])
		}
	}
	return list
}

// local returns the name of a new variable of s, which the other setup may have used too.
func (d *draft) local(s *setup, typeName string) string {
	if s.locals == len(d.locals) {
		d.locals = append(d.locals, d.declare(typeName))
	}
	s.locals++
	return d.locals[s.locals-1]
}
