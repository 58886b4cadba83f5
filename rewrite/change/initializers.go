package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file compares the initializers of variables that call code. Such a call may have any effect, also if nothing uses
// the variable, and its result may depend on the calls before it.

// initializers returns the variables of some files that call code, in the order of the source.
func initializers(files []*source) (list []unit) {
	for _, s := range files {
		calls := map[ast.Node]bool{}
		for decl, spec := range gocode.Specs[*ast.ValueSpec](s.file) {
			calls[spec] = decl.Tok == token.VAR && slices.ContainsFunc(spec.Values, func(v ast.Expr) bool { return mentions(v, mayHaveEffect, false) })
		}
		list = append(list, ordered.Filter(s.units(), func(u unit) bool { return calls[u.node] })...)
	}
	return list
}

// harmlessCalls only compute a value.
var harmlessCalls = []string{"errors.New", "fmt.Errorf", "regexp.MustCompile", "unsafe.Sizeof"}

// mayHaveEffect reports whether a node is a call that is not known to be harmless. The base has no types, so that
// includes a conversion to a named type.
func mayHaveEffect(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	switch f := ast.Unparen(call.Fun).(type) {
	case *ast.ArrayType, *ast.MapType, *ast.StarExpr:
		return false
	case *ast.Ident:
		return types.Universe.Lookup(f.Name) == nil
	}
	return !slices.Contains(harmlessCalls, types.ExprString(call.Fun))
}

// values returns the expressions of an initializer.
func (u unit) values() string {
	values := u.node.(*ast.ValueSpec).Values
	return u.between(values[0].Pos(), values[len(values)-1].End())
}

// reordered returns the keys of the initializers that both versions have, but at other places among those.
func reordered(old, now []unit, key func(unit) string) map[string]bool {
	was, is := ordered.Map(old, key), ordered.Map(now, key)
	was = ordered.Filter(was, func(k string) bool { return slices.Contains(is, k) })
	is = ordered.Filter(is, func(k string) bool { return slices.Contains(was, k) })
	moved := map[string]bool{}
	for i, k := range is {
		if i < len(was) && was[i] != k {
			moved[k] = true
		}
	}
	return moved
}

// changedInitializers returns a change for each call that the start of a package has gained, lost or moved. Its place
// is in the function init, so it needs no run.
func changedInitializers(pkg string, oldFiles, newFiles []*source) (list []Unseen) {
	old, now := initializers(oldFiles), initializers(newFiles)
	add := func(u unit, prefix string, line int) {
		list = append(list, Unseen{File: u.source.name(), Line: line, Place: pkg + ".init: " + prefix + u.firstLine(u.node), Why: "it runs when the process starts"})
	}
	moved, left := reordered(old, now, unit.values), map[string]int{}
	for _, u := range old {
		left[u.values()]++
	}
	for _, u := range now {
		if left[u.values()]--; left[u.values()] < 0 || moved[u.values()] {
			add(u, "", u.fset.Position(u.node.Pos()).Line)
		}
	}
	for _, u := range old {
		isEdited := slices.ContainsFunc(now, func(other unit) bool { return other.name == u.name })
		if left[u.values()] > 0 && !isEdited {
			add(u, "removed ", 0)
		}
	}
	return list
}
