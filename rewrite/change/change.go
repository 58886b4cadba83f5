package change

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Change is a part of a function that is new, or before which something was removed.
type Change struct {
	Func     string // as annot.FuncName has it
	Part            // of the new code
	Operands []string
	Was      string // the condition that this one has replaced, if it is clear which one that was
}

// Find lists the changes of a file, which has been parsed into fset, since an older
// version of it. Without one all of it is new.
func Find(fset *token.FileSet, file *ast.File, text, old []byte) ([]Change, error) {
	before, now := &source{token.NewFileSet(), old}, &source{fset, text}
	known := map[string]*ast.FuncDecl{}
	if old != nil {
		f, err := parser.ParseFile(before.fset, "", old, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, fn := range gocode.Funcs(f) {
			known[annot.FuncName(fn)] = fn
		}
	}
	var list []Change
	for _, fn := range gocode.Funcs(file) {
		var was []Part
		if old := known[annot.FuncName(fn)]; old != nil {
			was = before.parts(old)
		}
		list = append(list, now.changes(fn, was)...)
	}
	return list, nil
}

// All lists the parts of a function as changes, as if all of it were new.
func All(fset *token.FileSet, fn *ast.FuncDecl, text []byte) []Change {
	return (&source{fset, text}).changes(fn, nil)
}

// changes are those of a function that had other parts before.
func (s *source) changes(fn *ast.FuncDecl, was []Part) (list []Change) {
	for _, r := range differences(was, s.parts(fn)) {
		for _, c := range r.changes() {
			c.Func = annot.FuncName(fn)
			list = append(list, c)
		}
	}
	return list
}

// A replacement is some parts in the place of others. Either may be empty.
type replacement struct {
	old, now []Part
	next     *Part // of the new code, after it or else before it; nil if there is none
}

// changes are the changes that a replacement consists of.
func (r *replacement) changes() (list []Change) {
	switch {
	case len(r.now) == 0 && r.next != nil:
		at := *r.next
		at.Condition = false
		list = append(list, Change{Part: at, Operands: operands(r.old, nil)})
	case len(r.now) == len(r.old):
		for i, p := range r.now {
			c := Change{Part: p, Operands: operands(r.old[i:i+1], r.now[i:i+1])}
			if p.Condition && r.old[i].Condition {
				c.Was = types.ExprString(r.old[i].Node.(ast.Expr))
			}
			list = append(list, c)
		}
	default:
		for i, p := range r.now {
			c := Change{Part: p, Operands: operands(nil, r.now[i:i+1])}
			if i == 0 {
				c.Operands = operands(r.old, r.now[:1])
			}
			list = append(list, c)
		}
	}
	if n := len(r.now); n > 0 && r.now[n-1].isCall() && r.next.Node != r.now[n-1].Node {
		at := *r.next // a lock that is released too early does harm after that
		at.Condition = false
		list = append(list, Change{Part: at})
	}
	return list
}

// isCall reports whether the part is only a call.
func (p *Part) isCall() bool {
	_, ok := p.Node.(*ast.ExprStmt)
	return ok
}
