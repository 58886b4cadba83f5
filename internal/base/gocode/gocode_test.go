package gocode

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"testing"
)

func TestSyntax(t *testing.T) {
	const src = "package p; type (A int; B int); var v A; func asm(); func f() { type C int; _ = func() {} }"
	f, err := parser.ParseFile(token.NewFileSet(), "", src, 0)
	if err != nil {
		t.Fatal(err)
	}
	funcs := Funcs(f)
	if len(funcs) != 1 || funcs[0].Name.Name != "f" {
		t.Fatalf("Funcs = %v, want f alone", funcs)
	}
	var top, all []string
	for _, spec := range Specs[*ast.TypeSpec](f) {
		top = append(top, spec.Name.Name)
	}
	for spec := range Nodes[*ast.TypeSpec](f) {
		all = append(all, spec.Name.Name)
	}
	if !slices.Equal(top, []string{"A", "B"}) || !slices.Equal(all, []string{"A", "B", "C"}) {
		t.Errorf("Specs = %v, Nodes = %v, want [A B] and [A B C]", top, all)
	}
	lit := slices.Collect(Nodes[*ast.FuncLit](f))[0]
	if got := EnclosingFunc([]ast.Node{f, funcs[0], lit, lit.Body}); got != lit {
		t.Errorf("EnclosingFunc = %T, want the literal", got)
	}
	if got := EnclosingFunc([]ast.Node{f}); got != nil {
		t.Errorf("EnclosingFunc of a file = %T, want nil", got)
	}
}

func TestIs(t *testing.T) {
	named := types.NewNamed(types.NewTypeName(token.NoPos, nil, "S", nil), types.NewSlice(types.Typ[types.Int]), nil)
	if !Is[*types.Slice](named) || Is[*types.Map](named) || Is[*types.Slice](nil) {
		t.Error("a named slice is a slice and no map, and nil is neither")
	}
}
