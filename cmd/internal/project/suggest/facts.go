package suggest

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A field is what the code does with a field of a struct type.
type field struct {
	*types.Var
	owner   string                 // the type
	generic bool                   // the type is generic, so a watch is not possible
	decides int                    // places where it decides a branch
	readers map[*ast.FuncDecl]bool // the functions around them
	writers map[*ast.FuncDecl]bool
	lives   bool                // it is written in what lives on, and not in a message that is filled in
	setter  *ast.FuncDecl       // a method that writes it through a pointer
	ordered int                 // comparisons with < and the like
	special map[string]*special // constants and fields beside it that it is compared with
	writes  []write
	course
}

// A write is a statement that assigns to a field.
type write struct {
	fn   *ast.FuncDecl
	stmt ast.Stmt
	to   ast.Expr
}

// A special value is one that the code distinguishes from all others.
type special struct {
	text  string
	times int
}

// compared notes a comparison with a value. Constants of equal value are one, and the name
// stands for the number.
func (x *field) compared(key, text string) {
	s := x.special[key]
	if s == nil {
		s = &special{}
		x.special[key] = s
	}
	if s.times++; token.IsIdentifier(text) || s.text == "" {
		s.text = text
	}
}

// facts are the fields of a package.
type facts struct {
	*packages.Package
	fields  map[*types.Var]*field
	getters map[*types.Func]*field     // methods that only return one
	tests   map[*types.Func][]ast.Expr // small functions that return a condition, with their results
	order   []*field
}

// gather reads a package.
func gather(p *packages.Package) *facts {
	f := &facts{Package: p, fields: map[*types.Var]*field{}, getters: map[*types.Func]*field{}, tests: map[*types.Func][]ast.Expr{}}
	for _, name := range p.Types.Scope().Names() {
		t, ok := p.Types.Scope().Lookup(name).(*types.TypeName)
		if !ok || t.IsAlias() {
			continue
		}
		named, ok := t.Type().(*types.Named)
		generic := ok && named.TypeParams().Len() > 0
		if s, ok := t.Type().Underlying().(*types.Struct); ok {
			for v := range s.Fields() {
				if f.fields[v] == nil && v.Name() != "_" && !v.Embedded() {
					f.fields[v] = &field{Var: v, owner: name, generic: generic, readers: map[*ast.FuncDecl]bool{}, writers: map[*ast.FuncDecl]bool{}, special: map[string]*special{}}
					f.order = append(f.order, f.fields[v])
				}
			}
		}
	}
	funcs := gocode.Funcs(p.Syntax...)
	for _, fn := range funcs {
		f.access(fn)
		f.predicate(fn)
	}
	for _, fn := range funcs {
		for n := range ast.Preorder(fn.Body) {
			f.visit(fn, n)
		}
	}
	return f
}

// access notes a method that is there to read or to write one field.
func (f *facts) access(fn *ast.FuncDecl) {
	method, ok := f.TypesInfo.Defs[fn.Name].(*types.Func)
	if !ok || fn.Recv == nil {
		return
	}
	var only *field
	count, pointer := 0, false
	for n := range ast.Preorder(fn.Body) {
		if u, ok := n.(*ast.UnaryExpr); ok && u.Op == token.AND && f.of(u.X) != nil {
			pointer = true
		}
		if s, ok := n.(*ast.SelectorExpr); ok {
			if x := f.of(s); x != nil && x != only {
				only = x
				count++
			}
		}
	}
	if count != 1 {
		return
	}
	sig := method.Signature()
	switch {
	case sig.Params().Len() == 0 && sig.Results().Len() == 1 && types.Identical(sig.Results().At(0).Type(), only.Type()):
		f.getters[method] = only
	case pointer && sig.Params().Len() == 1 && types.Identical(sig.Params().At(0).Type(), only.Type()):
		only.setter = fn
	}
}

// of is the field that an expression selects, by name or with a getter; nil for anything else.
func (f *facts) of(e ast.Expr) *field {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if v, ok := f.TypesInfo.Uses[e.Sel].(*types.Var); ok {
			return f.fields[v.Origin()]
		}
	case *ast.CallExpr:
		if s, ok := ast.Unparen(e.Fun).(*ast.SelectorExpr); ok {
			if m, ok := f.TypesInfo.Uses[s.Sel].(*types.Func); ok {
				return f.getters[m.Origin()]
			}
		}
	}
	return nil
}

func (f *facts) visit(fn *ast.FuncDecl, n ast.Node) {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for i, to := range n.Lhs {
			f.writes(write{fn, n, to}, n.Tok, n.Rhs[min(i, len(n.Rhs)-1)])
		}
	case *ast.IncDecStmt:
		f.writes(write{fn, n, n.X}, n.Tok, nil)
	case *ast.IfStmt:
		f.decides(fn, n.Cond)
	case *ast.ForStmt:
		f.decides(fn, n.Cond)
	case *ast.IndexExpr:
		if isTable(f.TypesInfo.TypeOf(n.X)) {
			f.decides(fn, n.Index)
		}
	case *ast.SwitchStmt:
		f.decides(fn, n.Tag)
		if n.Tag == nil {
			for _, e := range gocode.Cases(n.Body) {
				f.decides(fn, e)
			}
		}
	}
}

// writes notes that a function changes a field. One that makes the struct, or a functional
// option for it, only sets it up.
func (f *facts) writes(w write, op token.Token, value ast.Expr) {
	x := f.of(w.to)
	if x == nil || f.makes(w.fn, x) {
		return
	}
	f.moves(x, op, value)
	x.writers[w.fn], x.writes = true, append(x.writes, w)
	x.lives = x.lives || f.livesOn(w.fn, root(w.to), x.owner)
}

// messages are ends of names of types that are filled in, and then sent, passed on or only used.
var messages = regexp.MustCompile(`(?i)(request|response|message|msg|packet|header|args|reply|event|config|options|params|settings|logger)$`)

// livesOn reports whether a variable of a function leads to something that was there before
// the function and may be there after it.
func (f *facts) livesOn(fn *ast.FuncDecl, variable, owner string) bool {
	lives := variable != "" && !messages.MatchString(owner)
	ast.Inspect(fn.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt: // x := &T{...}, and x := T{...}
			for i, to := range n.Lhs {
				if id, ok := to.(*ast.Ident); ok && id.Name == variable && n.Tok == token.DEFINE && i < len(n.Rhs) && isNew(n.Rhs[i]) {
					lives = false
				}
			}
		case *ast.ValueSpec: // var x T
			for _, id := range n.Names {
				lives = lives && (id.Name != variable || n.Type == nil || isPointer(n.Type))
			}
		}
		return lives
	})
	return lives
}

func isNew(e ast.Expr) bool {
	if u, ok := e.(*ast.UnaryExpr); ok && u.Op == token.AND {
		e = u.X
	}
	if c, ok := e.(*ast.CallExpr); ok {
		return types.ExprString(c.Fun) == "new"
	}
	_, literal := e.(*ast.CompositeLit)
	return literal
}

func isPointer(e ast.Expr) bool { _, ok := e.(*ast.StarExpr); return ok }

// root is the variable that an expression begins with.
func root(e ast.Expr) string {
	for {
		switch x := ast.Unparen(e).(type) {
		case *ast.SelectorExpr:
			e = x.X
		case *ast.IndexExpr:
			e = x.X
		case *ast.StarExpr:
			e = x.X
		case *ast.Ident:
			return x.Name
		default:
			return ""
		}
	}
}

func (f *facts) makes(fn *ast.FuncDecl, x *field) bool {
	if fn.Recv != nil || fn.Type.Results == nil {
		return false
	}
	for _, r := range fn.Type.Results.List {
		if annot.TypeName(r.Type) == x.owner || isOption(f.TypesInfo.TypeOf(r.Type)) {
			return true
		}
	}
	return false
}

// isOption reports whether a type is a function or an interface that is named like Option.
func isOption(t types.Type) bool {
	named, ok := t.(interface{ Obj() *types.TypeName })
	if !ok {
		return false
	}
	return (gocode.Is[*types.Signature](t) || types.IsInterface(t)) && options.MatchString(named.Obj().Name())
}

var options = regexp.MustCompile(`(?i)(option|opt)(func|fn)?$`)

// decides notes the fields in a condition.
func (f *facts) decides(fn *ast.FuncDecl, cond ast.Expr) {
	if cond == nil {
		return
	}
	seen := map[*field]bool{}
	f.inspect(cond, map[*types.Func]bool{}, func(n ast.Node) {
		if b, ok := n.(*ast.BinaryExpr); ok {
			f.compares(b.X, b.Op, b.Y)
			f.compares(b.Y, b.Op, b.X)
		}
		if e, ok := n.(ast.Expr); ok {
			if x := f.of(e); x != nil && !seen[x] {
				seen[x] = true
				x.decides++
				x.readers[fn] = true
			}
		}
	})
}

// compares notes how a field is compared.
func (f *facts) compares(x ast.Expr, op token.Token, y ast.Expr) {
	to := f.of(x)
	if to == nil {
		return
	}
	switch op {
	case token.LSS, token.GTR, token.LEQ, token.GEQ:
		if f.TypesInfo.Types[y].Value == nil {
			to.ordered++
		}
		to.limited = to.limited || f.isLimit(y)
	case token.EQL, token.NEQ:
		if v := f.TypesInfo.Types[y]; v.IsNil() {
			to.compared("nil", "nil")
		} else if v.Value != nil {
			to.compared(v.Value.ExactString(), types.ExprString(y))
		} else if beside := f.of(y); beside != nil && beside != to && beside.owner == to.owner && root(x) == root(y) && root(x) != "" {
			to.compared(beside.Name(), beside.Name())
		}
	}
}
