package annotate

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/escape"
)

// This file lets a check see what a decoder writes:
//
//	err := json.Unmarshal(text, s)
//	err := Ijongo_watch0decode(s)(json.Unmarshal(text, s))
//
// A call that it cannot rewrite is left to refuseEscapes.

// decoding calls the checks after a call such as json.Unmarshal, for each watched struct that is a part of what it fills.
func (w *writer) decoding(call *ast.CallExpr, parents []ast.Node) {
	into := w.filledBy(call, parents)
	if into == nil {
		return
	}
	// A call in front of a statement would end up before what later passes insert there.
	var after token.Pos
	statement, isStatement := parents[len(parents)-1].(*ast.ExprStmt)
	if isStatement {
		after, isStatement = follows(statement, parents[:len(parents)-1])
	}
	for _, t := range w.watches {
		isImported := w.file.Pkg == t.Pkg || w.file.Pkg.Imports[t.Pkg.PkgPath] != nil
		if !t.check || !w.fields[t].IsExported() || !isImported {
			continue
		}
		paths := t.pathsIn(gocode.Deref(w.info.TypeOf(into)), escape.IsVisible)
		if len(paths) == 0 || slices.ContainsFunc(paths, func(p fieldPath) bool { return !p.isSpelledIn(w.file.Pkg) }) {
			continue
		}
		w.fields[t].Decoders = append(w.fields[t].Decoders, call.Lparen)
		for _, path := range paths {
			t.writes++
			pointer := w.file.Text(into)
			if len(path) > 0 {
				pointer = fmt.Sprintf("&(%s)%s", pointer, path)
			}
			done := fmt.Sprintf("%sdecode(%s)", w.watchName(t, call.Pos()), pointer)
			if isStatement {
				w.file.Insert(w.file.Tok.Offset(after), "; "+done+"(nil);")
			} else {
				w.file.Insert(w.file.Tok.Offset(call.Pos()), done+"(")
				w.file.InsertFirst(w.file.Tok.Offset(call.End()), ")")
			}
		}
	}
}

// filledBy returns the pointer through which a decoder has written when it returns its error. It returns nil for any
// other call, and if the pointer cannot be evaluated twice.
func (w *writer) filledBy(call *ast.CallExpr, parents []ast.Node) ast.Expr {
	fn, ok := typeutil.Callee(w.info, call).(*types.Func)
	if !ok || fn.Pkg() == nil || gocode.EnclosingFunc(parents) == nil {
		return nil
	}
	switch parents[len(parents)-1].(type) {
	case *ast.GoStmt, *ast.DeferStmt:
		return nil
	}
	args := gocode.DecodedInto(fn, call)
	// A function with another name, such as Read or Scan, may keep the pointer or leave the struct as it is.
	isSure := strings.HasPrefix(fn.Name(), "Unmarshal") || strings.HasPrefix(fn.Name(), "Decode") || fn.FullName() == "encoding/binary.Read"
	if len(args) != 1 || !isSure || !types.Identical(w.info.TypeOf(call), types.Universe.Lookup("error").Type()) {
		return nil
	}
	if !gocode.Is[*types.Pointer](w.info.TypeOf(args[0])) || w.unsteady(args[0], nil) != "" || strings.Contains(w.file.Text(args[0]), "{") {
		return nil
	}
	return args[0]
}

// decoder is the declaration of the function that is called before a decoder, and whose result gets its error. A decoder
// that succeeds has stored the whole struct. One that fails may have written a part, or nothing.
func (watch *watch) decoder(fields *types.Struct) string {
	keep, hasChanged := "", "e == nil"
	for f := range fields.Fields() {
		switch {
		case !slices.Contains(watch.fields, f.Name()):
		case gocode.Is[*types.Basic](f.Type()) && f.Name() != "_":
			keep += fmt.Sprintf("old%[1]s := p.%[1]s; ", f.Name())
			hasChanged += fmt.Sprintf(" || old%[1]s != p.%[1]s", f.Name())
		default:
			hasChanged += " || e != nil"
		}
	}
	return fmt.Sprintf("; func %[1]sdecode(p *%[1]sT) func(error) error { if p == nil { return func(e error) error { return e } }; "+
		"%[2]sreturn func(e error) error { if %[3]s { %[1]s(p) }; return e } }", watch.call, keep, hasChanged)
}
