package determine

import (
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file decides which package variables each node gets for itself, and declares them to the runtime.

// A group has variables that depend on each other, such as a sync.Once and what it sets. A node gets all or none.
type group struct {
	variables []*variable

	isState bool // nodes may change one of them, or give it different values
	isOwned bool
	isGuess bool // it is state only by [variable.mayChangeUnseen]
	goes    bool // one of them leads to a goroutine
}

// join moves the variables of another group into g.
func (g *group) join(other *group) {
	if other != g {
		for _, v := range other.variables {
			v.group = g
		}
		g.variables = append(g.variables, other.variables...)
	}
}

// decide sets the fields that follow from the variables.
func (g *group) decide(c *Code) {
	g.isOwned = true
	for _, v := range g.variables {
		mayChangeElsewhere := slices.ContainsFunc(v.passedAs, func(t string) bool { return c.TypeUses.Written[t] })
		v.isDeep = v.isDeep || mayChangeElsewhere
		g.goes = g.goes || v.goroutine.IsValid()
		g.isState = g.isState || v.changes || v.isDrawn || g.goes || mayChangeElsewhere || v.hasClosure() || v.isLock()
		g.isOwned = g.isOwned && v.owner != nil && v.owner.IsEdited && !v.ofHarness && !v.isPinned
	}
	if v := g.variables[0]; g.isOwned && !g.isState && len(g.variables) == 1 && v.mayChangeUnseen(c) {
		g.isState, g.isGuess, v.isDeep = true, true, true
	}
	g.isOwned = g.isOwned && g.isState
}

// isLock reports whether v is a lock that code uses only by its name. If nodes shared it, a crash could leave it taken.
func (v *variable) isLock() bool {
	name := v.typ.String()
	return (name == "sync.Mutex" || name == "sync.RWMutex") && len(v.passedAs) == 0
}

// hasClosure reports whether the value of v is a function that a call has made, and which writes variables of that call.
func (v *variable) hasClosure() bool {
	call, ok := v.value.(*ast.CallExpr)
	if !ok || !gocode.Is[*types.Signature](v.typ) {
		return false
	}
	maker := v.owner
	var body ast.Node = call.Fun
	if f := v.owner.callee(call); f != nil {
		maker, body = f.Package, f.decl.Body
	}
	for literal := range gocode.Nodes[*ast.FuncLit](body) {
		for n := range gocode.Nodes[ast.Node](literal) {
			if slices.ContainsFunc(maker.written(n), func(x target) bool { return maker.captures(literal, x.Expr) }) {
				return true
			}
		}
	}
	return false
}

// captures reports whether part, which is in code, names a local variable from outside that code.
func (p *Package) captures(code, part ast.Node) bool {
	for id := range gocode.Nodes[*ast.Ident](part) {
		v, ok := p.Info.Uses[id].(*types.Var)
		if ok && v.Kind() != types.PackageVar && !v.IsField() && (v.Pos() < code.Pos() || v.Pos() >= code.End()) {
			return true
		}
	}
	return false
}

// pure matches the functions of the standard library that an initializer may call again for each node.
var pure = regexp.MustCompile(`^\(?\*?(bytes|container/\w+|errors|maps|math|math/big|slices|strconv|strings|sync|sync/atomic)\.|` +
	`^(context\.(Background|TODO|WithValue)|fmt\.(Sprint|Errorf)|time\.Now)`)

// isRepeatable reports whether the initializer of v makes a new value, and does nothing else.
func (v *variable) isRepeatable() bool {
	if v.value == nil {
		return len(v.spec.Values) == 0
	}
	ok := true
	v.owner.walk(v.spec, map[*function]bool{}, func(p *Package, n ast.Node) bool {
		if p.calls(n, onceFuncs...) { // it does not call its function yet
			_, callsMore := n.(*ast.CallExpr).Args[0].(*ast.CallExpr)
			ok = ok && !callsMore
			return false
		}
		ok = ok && p.isRepeatable(n)
		return ok
	})
	return ok
}

// isRepeatable reports whether a node itself may run again as a part of an initializer.
func (p *Package) isRepeatable(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.GoStmt:
		return false
	case *ast.Ident:
		other, _ := p.Info.Uses[n].(*types.Var)
		x := p.code.variable(other)
		return x == nil || gocode.Is[*types.Basic](other.Type()) && !x.isWritten
	case *ast.CallExpr:
		return p.hasNoOtherEffect(n)
	}
	return true
}

// hasNoOtherEffect reports whether a call does nothing but what [Package.walk] visits.
func (p *Package) hasNoOtherEffect(call *ast.CallExpr) bool {
	_, isLiteral := call.Fun.(*ast.FuncLit)
	if kind := p.Info.Types[call.Fun]; kind.IsType() || kind.IsBuiltin() || isLiteral {
		return true
	}
	if f := p.callee(call); f != nil {
		return !p.code.isUtility(f.Types.Path())
	}
	fn := typeutil.StaticCallee(p.Info, call)
	return fn != nil && pure.MatchString(fn.FullName())
}

// These are the values of the runtime's sharing.Depth.
const (
	noCopy = iota
	shallow
	deep
)

// depth returns how much of the process's value a node may copy.
func (v *variable) depth() int {
	_, isCall := v.value.(*ast.CallExpr)
	hasFunction := hasPart(v.typ, gocode.Is[*types.Signature])
	switch {
	case v.group.goes || hasFunction && v.isDrawn || isCall && gocode.Is[*types.Signature](v.typ):
		return noCopy
	case !v.isDeep && (gocode.Is[*types.Map](v.typ) || gocode.Is[*types.Slice](v.typ)):
		return shallow
	}
	return deep
}

// declareVariable returns the name of the variable that has the runtime's record of v.
func (e *editor) declareVariable(v *variable) string {
	if e.records[v] == "" {
		if e.records == nil {
			e.records = map[*variable]string{}
		}
		e.records[v] = e.declareNext(fmt.Sprintf("var NAME = ijongo_seeded.VariableOf(%q)", v.key))
	}
	return e.records[v]
}

// declareOwned tells the runtime of the variables of the file that each node gets for itself. It has to follow all other
// edits, because it repeats the initializers.
func (e *editor) declareOwned() {
	end := e.offset(e.AST.Decls[len(e.AST.Decls)-1].End())
	for _, id := range e.declared {
		v := e.code.variable(e.stateIn(id))
		if !v.group.isOwned || id.Name == "_" {
			continue
		}
		depth := v.depth()
		initialize := "nil"
		switch copyIsAsGood := depth == shallow || depth == deep && gocode.Is[*types.Basic](v.typ); {
		case copyIsAsGood || !v.isRepeatable():
		case v.value == nil && v.group.isGuess: // go:embed or assembly may have given it a value
		case v.value == nil:
			initialize = "func() {}"
		default:
			initialize = fmt.Sprintf("func() { %s = %s }", id.Name, e.Excerpt(e.Tok, e.offset(v.value.Pos()), e.offset(v.value.End())))
		}
		e.Causes = append(e.Causes, Cause{e.At(id.Pos()), "init", ownVariable.named(v.name)})
		own := e.declareNext(fmt.Sprintf("func NAME(pointer interface{}, initialize func()) interface{} { return %s.Own(ijongo_seeded.Declaration{"+
			"Name: %q, Pos: %q, Group: %q, Pointer: pointer, Init: initialize, Copy: %d, Goes: %s}) }",
			e.declareVariable(v), v.name, e.At(id.Pos()), v.group.variables[0].key, depth, boolExpr(v.group.goes)))
		e.Insert(end, fmt.Sprintf("; var _ = %s(&%s, %s)", own, id.Name, initialize))
	}
}
