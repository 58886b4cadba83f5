package gocode

import (
	"cmp"
	"errors"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"iter"
	"slices"
	"strconv"
)

// Nodes returns the nodes of type T in root, in preorder.
func Nodes[T ast.Node](root ast.Node) iter.Seq[T] {
	return func(yield func(T) bool) {
		for n := range ast.Preorder(root) {
			if n, ok := n.(T); ok && !yield(n) {
				return
			}
		}
	}
}

// Funcs returns the declared functions that have a body.
func Funcs(files ...*ast.File) (list []*ast.FuncDecl) {
	for _, f := range files {
		for _, d := range f.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil {
				list = append(list, fn)
			}
		}
	}
	return list
}

// Specs returns the package-level specs of type T, each with its declaration.
func Specs[T ast.Spec](f *ast.File) iter.Seq2[*ast.GenDecl, T] {
	return func(yield func(*ast.GenDecl, T) bool) {
		for _, d := range f.Decls {
			if decl, ok := d.(*ast.GenDecl); ok {
				for _, spec := range decl.Specs {
					if spec, ok := spec.(T); ok && !yield(decl, spec) {
						return
					}
				}
			}
		}
	}
}

// EnclosingFunc returns the last function, declared or literal, on a path from the root, or nil.
func EnclosingFunc(path []ast.Node) ast.Node {
	for _, n := range slices.Backward(path) {
		switch n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			return n
		}
	}
	return nil
}

// Embedded returns the embedded fields through which a selection goes.
func Embedded(s *types.Selection) (fields []*types.Var) {
	t := s.Recv()
	index := s.Index()
	for _, i := range index[:len(index)-1] {
		field := Deref(t).Underlying().(*types.Struct).Field(i)
		fields = append(fields, field)
		t = field.Type()
	}
	return fields
}

// Is reports whether the underlying type of t, which may be nil, is a T.
func Is[T types.Type](t types.Type) bool {
	if t == nil {
		return false
	}
	_, ok := t.Underlying().(T)
	return ok
}

// Tokens returns the offset and the text of each token in some code, without comments and automatic semicolons.
func Tokens(code []byte) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		var s scanner.Scanner
		file := token.NewFileSet().AddFile("", -1, len(code))
		s.Init(file, code, nil, 0)
		for pos, kind, text := s.Scan(); kind != token.EOF; pos, kind, text = s.Scan() {
			if text != "\n" && !yield(file.Offset(pos), cmp.Or(text, kind.String())) {
				return
			}
		}
	}
}

// Ident returns the identifier that an expression is or selects, or nil.
func Ident(e ast.Expr) *ast.Ident {
	if sel, ok := e.(*ast.SelectorExpr); ok {
		return sel.Sel
	}
	id, _ := e.(*ast.Ident)
	return id
}

// Name returns the name of the [Ident] of an expression, or "".
func Name(e ast.Expr) string {
	if id := Ident(e); id != nil {
		return id.Name
	}
	return ""
}

// Cases returns the expressions of all cases of a switch, in their order.
func Cases(body *ast.BlockStmt) (list []ast.Expr) {
	for _, clause := range body.List {
		list = append(list, clause.(*ast.CaseClause).List...)
	}
	return list
}

// Declaration returns the declaration of a function among some files, or nil. It compares names, because the
// package of the function may have been loaded more than once.
func Declaration(files []*ast.File, info *types.Info, fn *types.Func) *ast.FuncDecl {
	for _, decl := range Funcs(files...) {
		obj, ok := info.Defs[decl.Name].(*types.Func)
		if ok && obj.Name() == fn.Name() && obj.FullName() == fn.FullName() {
			return decl
		}
	}
	return nil
}

// ParseStmt parses one statement.
func ParseStmt(text string) (ast.Stmt, error) {
	const head, tail = "package p; func _() { ", "\n}"
	f, err := parser.ParseFile(token.NewFileSet(), "", head+text+tail, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	body := f.Decls[0].(*ast.FuncDecl).Body
	if len(f.Decls) != 1 || len(body.List) != 1 {
		return nil, errors.New("not one statement")
	}
	return body.List[0], nil
}

// IsLoop reports whether a node is a for statement, with or without range.
func IsLoop(n ast.Node) bool {
	switch n.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		return true
	}
	return false
}

// ConstantString returns the value of a constant string, and "" for any other expression.
func ConstantString(info *types.Info, e ast.Expr) string {
	if v := info.Types[e].Value; v != nil && v.Kind() == constant.String {
		return constant.StringVal(v)
	}
	return ""
}

// FindPart returns the first type that matches among t and, recursively, the types of its
// fields and array elements. It returns nil if none does.
func FindPart(t types.Type, matches func(types.Type) bool) types.Type {
	if matches(t) {
		return t
	}
	switch u := t.Underlying().(type) {
	case *types.Struct:
		for f := range u.Fields() {
			if part := FindPart(f.Type(), matches); part != nil {
				return part
			}
		}
	case *types.Array:
		return FindPart(u.Elem(), matches)
	}
	return nil
}

// ImportPath returns the path of an import in a file that has parsed without errors.
func ImportPath(spec *ast.ImportSpec) string {
	path, err := strconv.Unquote(spec.Path.Value)
	if err != nil {
		panic(err) // the parser has checked it
	}
	return path
}

// Deref returns what a pointer points to, and any other type as it is.
func Deref(t types.Type) types.Type {
	if ptr, ok := t.Underlying().(*types.Pointer); ok {
		return ptr.Elem()
	}
	return t
}

// Indirect is like [Deref], but leaves a named pointer type as it is, and resolves aliases.
func Indirect(t types.Type) types.Type {
	if ptr, ok := types.Unalias(t).(*types.Pointer); ok {
		t = ptr.Elem()
	}
	return types.Unalias(t)
}

// Clauses returns the body of a switch or select statement, and nil for any other node.
func Clauses(n ast.Node) *ast.BlockStmt {
	switch s := n.(type) {
	case *ast.SwitchStmt:
		return s.Body
	case *ast.TypeSwitchStmt:
		return s.Body
	case *ast.SelectStmt:
		return s.Body
	}
	return nil
}
