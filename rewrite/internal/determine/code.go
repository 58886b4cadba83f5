package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// Code has what the search for crossings needs to know across files and packages. Functions and package variables go
// by their full names, because a package and its variant for tests have different objects.
type Code struct {
	isUtility func(path string) bool

	packages map[string]bool
	funcs    map[string]*function
	users    map[string][]string     // the functions that name a function; "" stands for code that runs once
	values   map[*types.Var]ast.Expr // the only value of a variable; nil if it is assigned again
	starts   []start
	files    []source

	variables    map[string]*variable
	lastingTimes map[token.Pos]bool // the ends of the names time.Now whose result all runs share; see noteLastingTimes

	TypeUses TypeUses
}

// TypeUses says what code does with references. Its maps go by [typeKey].
type TypeUses struct {
	Written  map[string]bool // it writes through them
	Compared map[string]bool // it compares them, or uses them as keys
}

// Add adds the uses by other code.
func (u TypeUses) Add(other TypeUses) {
	maps.Copy(u.Written, other.Written)
	maps.Copy(u.Compared, other.Compared)
}

// A source is a file of the code.
type source struct {
	*Package
	file      *ast.File
	isHarness bool
}

// inspect visits the nodes of the file.
func (s source) inspect(visit func(*editor, ast.Node)) {
	e := &editor{Package: s.Package}
	for _, decl := range s.file.Decls {
		e.function = "init"
		if fn, ok := decl.(*ast.FuncDecl); ok {
			e.function = annot.FuncName(fn)
		}
		ast.PreorderStack(decl, nil, func(n ast.Node, parents []ast.Node) bool {
			e.parents = parents
			visit(e, n)
			return true
		})
	}
}

// A function is a declaration with a body.
type function struct {
	*Package
	decl    *ast.FuncDecl
	written map[*types.Var]bool // the result of writes; nil until it is needed
	visited bool                // while a recursive search is in it
}

// NewCode returns code without files. The variables and goroutines of utilities are no crossings.
func NewCode(isUtility func(path string) bool) *Code {
	return &Code{
		isUtility: isUtility, packages: map[string]bool{}, funcs: map[string]*function{},
		users: map[string][]string{}, values: map[*types.Var]ast.Expr{},
		variables: map[string]*variable{}, lastingTimes: map[token.Pos]bool{},
		TypeUses: TypeUses{Written: map[string]bool{}, Compared: map[string]bool{}},
	}
}

// Add adds a file, and makes [Package.Edit] mark the crossings of its package. The variables of a harness are shared
// by all nodes.
func (c *Code) Add(p *Package, file *ast.File, isHarness bool) {
	p.code = c
	c.packages[p.Types.Path()] = true
	s := source{p, file, isHarness}
	c.files = append(c.files, s)
	s.inspect(func(e *editor, n ast.Node) {
		if fn, ok := n.(*ast.FuncDecl); ok && fn.Body != nil {
			c.funcs[fullName(p.Info.Defs[fn.Name])] = &function{Package: p, decl: fn}
		}
		e.noteValues(n)
		e.noteUser(n)
		e.noteStart(n)
	})
}

// Analyze has to follow the last call of [Code.Add].
func (c *Code) Analyze() {
	for _, name := range slices.Sorted(maps.Keys(c.funcs)) { // within a recursion, the result depends on the order
		c.funcs[name].writes()
	}
	for _, s := range c.files {
		s.inspect(func(e *editor, n ast.Node) {
			e.noteWrites(n)
			e.noteComparison(n)
			e.noteMention(n, s.isHarness)
		})
	}
	for _, s := range c.starts {
		s.analyze()
	}
	for _, v := range c.variables {
		if v.group.variables[0] == v {
			v.group.decide(c)
		}
	}
}

// noteValues records the values that a node gives to variables.
func (e *editor) noteValues(n ast.Node) {
	note := func(name ast.Expr, i int, values ...ast.Expr) {
		id, _ := name.(*ast.Ident)
		if v, ok := e.Info.Uses[id].(*types.Var); ok {
			e.code.values[v] = nil
		} else if v, ok := e.Info.Defs[id].(*types.Var); ok && i < len(values) {
			if _, isAssigned := e.code.values[v]; !isAssigned {
				e.code.values[v] = values[i]
			}
		}
	}
	switch n := n.(type) {
	case *ast.AssignStmt:
		for i, name := range n.Lhs {
			note(name, i, n.Rhs...)
		}
	case *ast.ValueSpec:
		for i, name := range n.Names {
			note(name, i, n.Values...)
		}
	case *ast.RangeStmt:
		note(n.Value, 0, &ast.IndexExpr{X: n.X})
	case *ast.IncDecStmt:
		note(n.X, 0)
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			note(n.X, 0)
		}
	}
}

// noteUser records the use of a function.
func (e *editor) noteUser(n ast.Node) {
	id, _ := n.(*ast.Ident)
	if fn, ok := e.Info.Uses[id].(*types.Func); ok {
		user := ""
		fillsTable := e.initializes() && e.callOf(id) != nil // unlike a function that is stored, or a method
		if !fillsTable && !slices.ContainsFunc(e.parents, e.keepsForLaterRuns) {
			user = e.enclosingName()
		}
		name := fn.Origin().FullName()
		e.code.users[name] = append(e.code.users[name], user)
	}
}

// enclosingName returns the full name of the function that declares the visited node, or "var" if there is none.
func (e *editor) enclosingName() string {
	if fn, ok := e.parents[0].(*ast.FuncDecl); ok {
		return fullName(e.Info.Defs[fn.Name])
	}
	return "var"
}

// runsOnce reports whether only code that runs once in a process uses a function.
func (c *Code) runsOnce(name string) bool {
	f := c.funcs[name]
	if f == nil || f.visited {
		return false
	}
	f.visited = true
	defer func() { f.visited = false }()
	runsAgain := func(user string) bool { return user != "" && !c.runsOnce(user) }
	return len(c.users[name]) > 0 && !slices.ContainsFunc(c.users[name], runsAgain)
}

// callee returns the function that a call calls, or nil if the code lacks it.
func (p *Package) callee(call *ast.CallExpr) *function {
	if fn := typeutil.StaticCallee(p.Info, call); fn != nil {
		return p.code.funcs[fn.Origin().FullName()]
	}
	return nil
}

// result returns what a function returns, if it has a single return statement with one value.
func (f *function) result() ast.Expr {
	returns := slices.Collect(gocode.Nodes[*ast.ReturnStmt](f.decl.Body))
	if len(returns) != 1 || len(returns[0].Results) != 1 {
		return nil
	}
	return returns[0].Results[0]
}
