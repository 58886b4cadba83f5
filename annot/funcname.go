package annot

import (
	"go/ast"
	"go/token"
	"net/url"
	"strings"

	"golang.org/x/mod/module"
)

// FuncName spells a declared function as anchors do: "F", "(*T).M" for a
// pointer receiver, "(T).M" for a value receiver. Type parameters of the
// receiver are left out.
func FuncName(decl *ast.FuncDecl) string {
	if decl.Recv == nil || len(decl.Recv.List) == 0 {
		return decl.Name.Name
	}
	recv := decl.Recv.List[0].Type
	name := TypeName(recv)
	if name == "" {
		return decl.Name.Name
	}
	if _, ok := ast.Unparen(recv).(*ast.StarExpr); ok {
		name = "*" + name
	}
	return "(" + name + ")." + decl.Name.Name
}

// SplitFunc splits the name of a function in a stack trace into the import path and the name
// that FuncName gives it, without type parameters. A function literal has the name of the
// function around it.
//
//	go.etcd.io/bbolt.(*DB).Update.func1     go.etcd.io/bbolt, (*DB).Update
//	gopkg.in/yaml%2ev3.Kind.String          gopkg.in/yaml.v3, (Kind).String
func SplitFunc(name string) (path, function string, ok bool) {
	slash := strings.LastIndex(name, "/") + 1
	last, function, ok := strings.Cut(strings.ReplaceAll(name[slash:], "[...]", ""), ".")
	path, err := url.PathUnescape(name[:slash] + last)
	// A directory passes, so that the error about it can ask for the import path.
	if !ok || err != nil || module.CheckImportPath(strings.TrimLeft(path, "./")) != nil {
		return "", "", false
	}
	first, method, _ := strings.Cut(function, ".")
	method, _, _ = strings.Cut(method, ".")
	if method == "" || strings.HasPrefix(method, "func") {
		return path, first, token.IsIdentifier(first)
	}
	receiver := strings.Trim(first, "()")
	return path, "(" + receiver + ")." + method, token.IsIdentifier(strings.TrimPrefix(receiver, "*")) && token.IsIdentifier(method)
}

// TypeName is the name of a type, or of what a pointer to it points to, without its
// package and type parameters. It is empty for what does not type-check as a receiver
// or an embedded field.
func TypeName(t ast.Expr) string {
	for {
		switch u := t.(type) {
		case *ast.Ident:
			return u.Name
		case *ast.StarExpr:
			t = u.X
		case *ast.ParenExpr:
			t = u.X
		case *ast.SelectorExpr:
			t = u.Sel
		case *ast.IndexExpr:
			t = u.X
		case *ast.IndexListExpr:
			t = u.X
		default:
			return ""
		}
	}
}

// function checks a function's name and spells it as FuncName does.
func (p *parser) function(s span) (string, bool) {
	text := p.text(s)
	recv, method, isMethod := strings.Cut(text, ".")
	if !isMethod && token.IsIdentifier(text) {
		return text, true
	}
	inner := strings.TrimSuffix(strings.TrimPrefix(recv, "("), ")")
	bracketed := recv == "("+inner+")"
	typ := inner
	if bracketed {
		typ = strings.TrimPrefix(inner, "*")
	}
	if (bracketed || recv == inner) && token.IsIdentifier(typ) && token.IsIdentifier(method) {
		return "(" + inner + ")." + method, true
	}
	p.errorf(s.lo, "write F, (*T).M or (T).M, without type parameters", "%s is not the name of a function", text)
	return "", false
}
