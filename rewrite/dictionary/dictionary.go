// Package dictionary collects the words that an input may have to contain:
// strings and integers that the code compares with constants.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// They are operands of comparisons, cases of switches, keys of map literals, and
// arguments of the functions of bytes and strings that look for a text, also
// those that are variables of the package. An integer is there in the bytes that
// hold it and in those of its type, in both orders, and as decimal text. One
// that fits into one byte is not: it is soon drawn by chance.
//
// [Constants] ranks a few names and limits of a server, for the arguments of its clients.
package dictionary

import (
	"encoding/binary"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// The bounds of a dictionary.
const (
	maxWords    = 4096
	maxWord     = 64  // bytes of a constant of the code
	maxFileWord = 128 // bytes of a word from a file, as in AFL++
)

// A Dictionary is a list of different words.
type Dictionary struct {
	Words    []string
	Warnings annot.Errors // about what Read has skipped or repaired
	seen     map[string]bool
}

// Add adds the words of another dictionary.
func (d *Dictionary) Add(words []string) {
	for _, word := range words {
		d.insert(word)
	}
}

func (d *Dictionary) add(word string) {
	if len(word) <= maxWord {
		d.insert(word)
	}
}

func (d *Dictionary) insert(word string) {
	if word == "" || len(d.Words) == maxWords || d.seen[word] {
		return
	}
	if d.seen == nil {
		d.seen = map[string]bool{}
	}
	d.seen[word] = true
	d.Words = append(d.Words, word)
}

// Collect adds the words of a type-checked file, without those of the nodes that
// leaveOut reports.
func (d *Dictionary) Collect(f *ast.File, p *types.Package, info *types.Info, leaveOut func(token.Pos) bool) {
	take := func(list ...ast.Expr) {
		for _, e := range list {
			if id, ok := e.(*ast.Ident); ok {
				e = initial(p, info, info.Uses[id], e)
			}
			d.take(info, e)
		}
	}
	ast.Inspect(f, func(n ast.Node) bool {
		if n == nil || leaveOut(n.Pos()) {
			return false
		}
		switch n := n.(type) {
		case *ast.BinaryExpr:
			if n.Op.Precedence() == token.EQL.Precedence() && info.Types[n].Value == nil { // a comparison
				take(n.X, n.Y)
			}
		case *ast.SwitchStmt:
			if n.Tag != nil {
				take(gocode.Cases(n.Body)...)
			}
		case *ast.CallExpr:
			if looksInto(info, n.Fun) {
				take(n.Args...)
			}
		case *ast.CompositeLit:
			for _, e := range n.Elts {
				if pair, ok := e.(*ast.KeyValueExpr); ok && gocode.Is[*types.Map](info.TypeOf(n)) {
					take(pair.Key)
				}
			}
		}
		return true
	})
}

// initial is what a variable of the package is given at its declaration, if obj
// is one, and else e: the bytes that a text is compared with are often one.
func initial(p *types.Package, info *types.Info, obj types.Object, e ast.Expr) ast.Expr {
	if v, ok := obj.(*types.Var); ok && v.Parent() == p.Scope() {
		for _, init := range info.InitOrder {
			if len(init.Lhs) == 1 && init.Lhs[0] == v {
				return init.Rhs
			}
		}
	}
	return e
}

// lookers are the functions of bytes and strings that compare a text with
// another one.
var lookers = map[string]bool{
	"Compare": true, "Contains": true, "Count": true, "Cut": true, "CutPrefix": true, "CutSuffix": true, "Equal": true,
	"EqualFold": true, "HasPrefix": true, "HasSuffix": true, "Index": true, "LastIndex": true, "Split": true, "SplitAfter": true,
	"SplitAfterN": true, "SplitN": true, "TrimPrefix": true, "TrimSuffix": true,
}

func looksInto(info *types.Info, fun ast.Expr) bool {
	sel, ok := fun.(*ast.SelectorExpr)
	if !ok || !lookers[sel.Sel.Name] {
		return false
	}
	fn, ok := info.Uses[sel.Sel].(*types.Func)
	return ok && fn.Pkg() != nil && (fn.Pkg().Path() == "bytes" || fn.Pkg().Path() == "strings")
}

// take adds a constant, one that is converted to bytes, or a literal of bytes.
func (d *Dictionary) take(info *types.Info, e ast.Expr) {
	tv := info.Types[e]
	if lit, ok := ast.Unparen(e).(*ast.CompositeLit); ok {
		d.add(bytesOf(info, lit))
		return
	}
	if call, ok := ast.Unparen(e).(*ast.CallExpr); ok && tv.Value == nil && len(call.Args) == 1 && info.Types[call.Fun].IsType() {
		tv = info.Types[call.Args[0]]
		if tv.Value != nil && tv.Value.Kind() != constant.String {
			return
		}
	}
	if tv.Value == nil {
		return
	}
	switch tv.Value.Kind() {
	case constant.String:
		d.add(constant.StringVal(tv.Value))
	case constant.Int:
		d.number(tv)
	}
}

// bytesOf is what a literal of bytes holds; nothing if it is another one.
func bytesOf(info *types.Info, lit *ast.CompositeLit) string {
	var text []byte
	for _, e := range lit.Elts {
		tv := info.Types[e]
		if tv.Value == nil || tv.Value.Kind() != constant.Int || !types.Identical(tv.Type.Underlying(), types.Typ[types.Uint8]) {
			return ""
		}
		v, _ := constant.Uint64Val(tv.Value)
		text = append(text, byte(v))
	}
	return string(text)
}

// number adds an integer: in the fewest bytes that hold it and in those of its
// type, in both orders, and as decimal text.
func (d *Dictionary) number(tv types.TypeAndValue) {
	basic, ok := tv.Type.Underlying().(*types.Basic)
	if !ok || basic.Info()&types.IsInteger == 0 {
		return
	}
	v, ok := constant.Uint64Val(tv.Value)
	if signed, isSigned := constant.Int64Val(tv.Value); !ok && isSigned {
		v, ok = uint64(signed), true
	}
	if !ok || holds(1, v) {
		return
	}
	least := 2
	for !holds(least, v) {
		least *= 2
	}
	size := types.SizesFor("gc", "amd64").Sizeof(types.Default(basic))
	for _, width := range []int{least, int(size)} {
		var word [8]byte
		binary.LittleEndian.PutUint64(word[:], v)
		d.add(string(word[:width]))
		binary.BigEndian.PutUint64(word[:], v)
		d.add(string(word[8-width:]))
	}
	d.add(tv.Value.ExactString())
}

// holds reports whether a number fits into width bytes, with a sign or without.
func holds(width int, v uint64) bool {
	unused := 64 - 8*width
	return v<<unused>>unused == v || uint64(int64(v<<unused)>>unused) == v
}
