package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file finds the code that runs once for the whole process, and what it leaves behind: goroutines, and values that
// would be others in another process. A node depends on those if it uses a package variable that leads to them, such
// as the sync.Once or the channel of jobs.

// A start is code that may run only once in a process.
type start struct {
	*Package
	code  ast.Node
	guard ast.Node // has the variables that keep the code from running again; nil in the initialization of a package
	lazy  bool     // the guard counts only if the code writes it
	body  ast.Node // the argument of once.Do, or the block of "if v == nil"; otherwise nil
}

// noteStart records the visited node if it is a start.
func (e *editor) noteStart(n ast.Node) {
	add := func(s start) {
		s.Package = e.Package
		e.code.starts = append(e.code.starts, s)
	}
	switch n := n.(type) {
	case *ast.FuncDecl:
		if e.function == "init" && n.Body != nil {
			add(start{code: n.Body})
		}
	case *ast.ValueSpec:
		if len(e.parents) == 1 && len(n.Values) > 0 && !e.calls(n.Values[0], onceFuncs...) {
			add(start{code: n})
		}
	case *ast.IfStmt: // such as "if started { return }"
		if e.keepsForLaterRuns(n) {
			add(start{code: n, guard: n.Cond, lazy: true, body: n.Body})
		}
		add(start{code: gocode.EnclosingFunc(e.parents), guard: n.Cond, lazy: true})
	case *ast.CallExpr: // once.Do(f), or a method that has the Once in its receiver
		sel, ok := n.Fun.(*ast.SelectorExpr)
		switch {
		case e.calls(n, onceFuncs...):
			if target := e.assignedTo(); target != nil && len(e.statesIn(target)) > 0 {
				add(start{code: n, guard: target})
			}
		case !ok || len(e.statesIn(sel.X)) == 0:
		case e.calls(n, "(*sync.Once).Do"):
			add(start{code: n, guard: sel.X, body: n.Args[0]})
		default:
			add(start{code: n, guard: sel.X, lazy: true})
		}
	}
}

// assignedTo returns the first target of the declaration or assignment around the visited node, or nil.
func (e *editor) assignedTo() ast.Expr {
	for _, n := range slices.Backward(e.parents) {
		switch n := n.(type) {
		case *ast.ValueSpec:
			return n.Names[0]
		case *ast.AssignStmt:
			return n.Lhs[0]
		case ast.Stmt:
			return nil
		}
	}
	return nil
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

// analyze records what the start means for the variables that it uses.
func (s start) analyze() {
	c := s.Package.code
	// Most conditions name only variables that never change, such as errors. Following their calls would take long.
	mayChange := func(v *types.Var) bool { return c.variable(v).isWritten || hasOnce(v.Type()) }
	if s.lazy && !slices.ContainsFunc(s.statesIn(s.guard), mayChange) {
		return
	}
	pos := s.goroutine()
	if s.guard == nil && !pos.IsValid() {
		return
	}
	s.noteLastingTimes()
	e := s.effects()
	guards := s.guards(e)
	if pos.IsValid() {
		for _, v := range guards {
			if !v.goroutine.IsValid() {
				v.goroutine, v.starter = pos, guards[0]
			}
		}
	}
	if s.guard == nil { // its goroutine runs at any time, and so would see the values of any node
		for _, v := range e.named {
			v.isPinned = true
		}
		return
	}
	for _, v := range e.named {
		v.isPrepared = v.isPrepared || s.isOnce(e)
	}
	for _, v := range guards {
		v.isPinned = v.isPinned || e.isUnrepeatable
		v.isDrawn = v.isDrawn || s.isOnce(e) && (e.draws() || s.takesArguments() || e.callsOnce && v.holdsDraw())
		for _, other := range slices.Concat(guards, e.written, e.waking) {
			v.group.join(other.group)
		}
	}
}

// noteLastingTimes records where a sync.Once of the harness calls time.Now. It gets a time before the first run, which
// is the same in every process.
func (s start) noteLastingTimes() {
	c := s.Package.code
	mayRunAgain := func(v *types.Var) bool { return !c.variable(v).ofHarness || c.variable(v).changes }
	if s.guard == nil || s.lazy || slices.ContainsFunc(s.statesIn(s.guard), mayRunAgain) {
		return
	}
	for id := range gocode.Nodes[*ast.Ident](s.code) {
		if fn, ok := s.Info.Uses[id].(*types.Func); ok && fn.FullName() == "time.Now" {
			c.lastingTimes[id.End()] = true
		}
	}
}

// The effects of a start include those of the functions that it calls.
type effects struct {
	named, written []*variable
	waking         []*variable // the named ones that have a channel or a sync.Cond

	callsOnce      bool   // it calls the method Do of a sync.Once
	readsChance    bool   // it takes a random number or the time
	usesGenerator  bool   // it calls a method of a rand.Rand
	seeds          []bool // whether the seed is fixed, for each generator that it makes
	isUnrepeatable bool   // a second run of it may fail, or would take long
}

// draws reports whether the code gets other values in another process.
func (e effects) draws() bool {
	onlyFixedSeeds := len(e.seeds) > 0 && !slices.Contains(e.seeds, false)
	return e.readsChance || e.usesGenerator && !onlyFixedSeeds
}

// holdsDraw reports whether the initializer of v names a function that draws, which a sync.Once in v may then call.
func (v *variable) holdsDraw() bool {
	var e effects
	if v.value != nil {
		for id := range gocode.Nodes[*ast.Ident](v.value) {
			if !v.owner.code.lastingTimes[id.End()] {
				e.noteUse(v.owner.code, v.owner.Info.Uses[id])
			}
		}
	}
	return e.readsChance && hasOnce(v.typ)
}

var (
	// drawing matches what returns another value each time. A seed does not count, since the runtime replaces its generator.
	drawing = regexp.MustCompile(`^(math/rand|math/rand/v2|crypto/rand)\.|^time\.(Now|Since|Until)$|uuid\.New`)
	// unrepeatable matches the functions that register a name for the process, or search for primes.
	unrepeatable = regexp.MustCompile(`\.(Must)?Register|^(flag|expvar|crypto/rsa)\.|/promauto\.`)
)

func (s start) effects() (e effects) {
	c := s.Package.code
	s.walk(s.code, map[*function]bool{}, func(p *Package, n ast.Node) bool {
		for _, x := range p.written(n) {
			if v := c.variable(p.owner(x.Expr, x.indirect)); v != nil {
				e.written = ordered.Add(e.written, v)
			}
		}
		if v := p.stateIn(n); v != nil {
			e.named = ordered.Add(e.named, c.variable(v))
			if wakes(v.Type()) {
				e.waking = ordered.Add(e.waking, c.variable(v))
			}
		}
		e.callsOnce = e.callsOnce || p.calls(n, "(*sync.Once).Do")
		if id, ok := n.(*ast.Ident); ok && !c.lastingTimes[id.End()] {
			e.noteUse(c, p.Info.Uses[id])
		}
		if p.calls(n, "math/rand.New", "math/rand/v2.New") {
			source := n.(*ast.CallExpr).Args[0]
			e.seeds = append(e.seeds, (&editor{Package: p}).isFixed(source))
			return false
		}
		return !p.calls(n, "math/rand.NewSource", "math/rand.Seed")
	})
	return e
}

func (e *effects) noteUse(c *Code, obj types.Object) {
	_, isFunc := obj.(*types.Func)
	if !isFunc && (obj == nil || obj.Name() != "Reader") || obj.Pkg() == nil {
		return
	}
	name := fullName(obj)
	isOpaque := c.funcs[name] == nil || c.isUtility(obj.Pkg().Path())
	e.readsChance = e.readsChance || drawing.MatchString(name)
	e.usesGenerator = e.usesGenerator || strings.HasPrefix(name, "(*math/rand")
	e.isUnrepeatable = e.isUnrepeatable || isOpaque && unrepeatable.MatchString(name) || crossings[name] == processState
}

// guards returns the variables that keep the code from running again. For the initialization of a package it returns
// those by which code wakes a goroutine.
func (s start) guards(e effects) (list []*variable) {
	if s.guard == nil {
		if spec, ok := s.code.(*ast.ValueSpec); ok { // such as the pool of workers that it declares
			for _, obj := range s.statesIn(spec.Names[0]) {
				list = append(list, s.Package.code.variable(obj))
			}
		}
		return append(list, e.waking...)
	}
	for _, obj := range s.statesIn(s.guard) {
		v := s.Package.code.variable(obj)
		if !s.lazy || slices.Contains(e.written, v) || e.callsOnce && hasOnce(obj.Type()) {
			list = append(list, v)
		}
	}
	return list
}

// isOnce reports whether the writes of the code count as those of code that runs once.
func (s start) isOnce(e effects) bool {
	_, isCall := s.code.(*ast.CallExpr)
	return !s.lazy || isCall && e.callsOnce || s.body != nil
}

// takesArguments reports whether the code that runs once uses a value of its first caller, as in
//
//	once.Do(func() { instance = New(config) })
func (s start) takesArguments() bool { return s.body != nil && s.captures(s.body, s.body) }

func hasOnce(t types.Type) bool {
	return hasPart(t, func(t types.Type) bool { return t.String() == "sync.Once" })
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

// wakes reports whether a value has a channel or a sync.Cond.
func wakes(t types.Type) bool {
	return hasPart(t, func(t types.Type) bool {
		return gocode.Is[*types.Chan](t) || t.String() == "sync.Cond" || t.String() == "*sync.Cond"
	})
}

// hasPart reports whether a value, or what it points to, has a part whose type matches.
func hasPart(t types.Type, matches func(types.Type) bool) bool {
	t = gocode.Deref(t)
	return gocode.FindPart(t, matches) != nil
}

var onceFuncs = []string{"sync.OnceFunc", "sync.OnceValue", "sync.OnceValues"}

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
		isCalled := call != nil && call.Fun == x || p.calls(call, "(*sync.Once).Do") || p.calls(call, onceFuncs...)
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
