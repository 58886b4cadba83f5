package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file finds the goroutines that a package starts once for the whole process. A node depends on such a goroutine
// if it uses a package variable that leads to it, such as the sync.Once or the channel of jobs.

// A start is code that may run only once in a process.
type start struct {
	*Package
	code  ast.Node
	guard ast.Node // has the variables that keep the code from running again; nil in the initialization of a package
	lazy  bool     // the guard counts only if the code writes it
}

// noteStart records the visited node if it is a start.
func (e *editor) noteStart(n ast.Node) {
	add := func(code, guard ast.Node, lazy bool) {
		e.code.starts = append(e.code.starts, start{e.Package, code, guard, lazy})
	}
	switch n := n.(type) {
	case *ast.FuncDecl:
		if e.function == "init" && n.Body != nil {
			add(n.Body, nil, false)
		}
	case *ast.ValueSpec:
		if len(e.parents) == 1 {
			add(n, nil, false)
			add(n, n.Names[0], false)
		}
	case *ast.IfStmt: // such as "if started { return }"
		add(gocode.EnclosingFunc(e.parents), n.Cond, true)
	case *ast.CallExpr: // once.Do(f), or a method that has the Once in its receiver
		if sel, ok := n.Fun.(*ast.SelectorExpr); ok && len(e.statesIn(sel.X)) > 0 {
			add(n, sel.X, !e.calls(n, "(*sync.Once).Do"))
		}
	}
}

// statesIn returns the package variables that a node names.
func (p *Package) statesIn(n ast.Node) (list []*types.Var) {
	for id := range gocode.Nodes[*ast.Ident](n) {
		if v := p.stateIn(id); v != nil {
			list = append(list, v)
		}
	}
	return list
}

// FindGoroutines has to follow the last call of [Code.Add].
func (c *Code) FindGoroutines() {
	// Most conditions name only variables that never change, such as errors. Following their calls would take long.
	changes := map[*types.Var]bool{}
	for _, name := range slices.Sorted(maps.Keys(c.funcs)) { // within a recursion, the result depends on the order
		maps.Copy(changes, c.funcs[name].writes())
	}
	for _, s := range c.starts {
		if s.lazy && !slices.ContainsFunc(s.statesIn(s.guard), func(v *types.Var) bool { return changes[v] }) {
			continue
		}
		pos := s.goroutine()
		if !pos.IsValid() {
			continue
		}
		for _, v := range s.variables() {
			if !c.goroutines[fullName(v)].IsValid() {
				c.goroutines[fullName(v)] = pos
			}
		}
	}
}

// goroutine returns where the code starts its first goroutine. It returns no position if the code waits for its goroutines.
func (s start) goroutine() (first token.Pos) {
	waits := false
	s.walk(s.code, map[*function]bool{}, func(p *Package, n ast.Node) bool {
		_, isGo := n.(*ast.GoStmt)
		isGo = isGo || p.calls(n, "(*sync.WaitGroup).Go", "time.AfterFunc")
		if isGo && !first.IsValid() {
			first = n.Pos()
		}
		waits = waits || p.calls(n, "(*sync.WaitGroup).Wait")
		return !isGo
	})
	if waits {
		return token.NoPos
	}
	return first
}

// variables returns the package variables by whose use a node depends on the goroutine of a start.
func (s start) variables() (list []*types.Var) {
	if s.guard != nil && !s.lazy {
		return s.statesIn(s.guard)
	}
	written := map[*types.Var]bool{}
	s.walk(s.code, map[*function]bool{}, func(p *Package, n ast.Node) bool {
		for _, x := range p.written(n) {
			written[p.owner(x.Expr, x.indirect)] = true
		}
		if v := p.stateIn(n); v != nil && s.guard == nil && wakes(v.Type()) {
			list = append(list, v)
		}
		return true
	})
	if s.guard == nil {
		return list
	}
	for _, v := range s.statesIn(s.guard) {
		if written[v] {
			list = append(list, v)
		}
	}
	return list
}

// wakes reports whether a value has a channel or a sync.Cond.
func wakes(t types.Type) bool {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	return nil != gocode.FindPart(t, func(t types.Type) bool {
		return gocode.Is[*types.Chan](t) || t.String() == "sync.Cond" || t.String() == "*sync.Cond"
	})
}

// walk visits the nodes that may run if root does, also in the functions that it calls. A function that is only a value
// counts if package sync is to call it. Utilities are left out.
func (p *Package) walk(root ast.Node, seen map[*function]bool, visit func(*Package, ast.Node) (descend bool)) {
	ast.PreorderStack(root, nil, func(n ast.Node, parents []ast.Node) bool {
		if !visit(p, n) {
			return false
		}
		x, ok := n.(ast.Expr)
		if !ok || len(parents) == 0 {
			return true
		}
		call, _ := parents[len(parents)-1].(*ast.CallExpr)
		isCalled := call != nil && call.Fun == x || p.calls(call, "(*sync.Once).Do", "sync.OnceFunc", "sync.OnceValue", "sync.OnceValues")
		if !isCalled {
			_, isLiteral := x.(*ast.FuncLit)
			return !isLiteral
		}
		if f := p.callee(&ast.CallExpr{Fun: x}); f != nil && !seen[f] && !p.code.isUtility(f.Types.Path()) {
			seen[f] = true
			f.walk(f.decl.Body, seen, visit)
		}
		return true
	})
}
