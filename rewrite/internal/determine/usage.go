package determine

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// This file collects how the code uses each package variable. From that, owned.go decides which ones each node gets
// for itself.

// A variable is what is known of a package variable for which [Code.isState] holds.
type variable struct {
	name  string // as the user accepts it, such as "raft.lastID"
	typ   types.Type
	key   string   // its full name
	owner *Package // that declares it; nil if the code lacks the declaration
	spec  *ast.ValueSpec
	value ast.Expr // its initializer, or nil

	ofHarness   bool     // a file of the harness declares it
	isDescribed bool     // a function that describes a cluster names it
	isRead      bool     // unlike a counter that is only increased
	changes     bool     // code that runs more than once writes it
	isWritten   bool     // code writes it after the initialization, perhaps only once
	isDeep      bool     // a write does more than to set or remove an element of the variable itself
	isPinned    bool     // it has to stay one variable for the process
	passedAs    []string // the types of the references to it that code hands on

	isExposed   bool // code takes a reference or a function out of it, or its address
	isAddressed bool // code takes its address, or that of a part
	isPrepared  bool // code that runs once uses it

	isDrawn   bool      // it guards code that runs once, and whose result may differ from node to node
	goroutine token.Pos // of the whole process, to which it leads
	starter   *variable // the first variable that leads to that goroutine

	group *group
}

// variable returns the record of v, or nil if v is no state.
func (c *Code) variable(v *types.Var) *variable {
	if !c.isState(v) {
		return nil
	}
	key := fullName(v)
	if c.variables[key] == nil {
		x := &variable{name: shortName(v), typ: v.Type(), key: key}
		x.group = &group{variables: []*variable{x}}
		c.variables[key] = x
	}
	return c.variables[key]
}

// noteWrites records what the visited node writes.
func (e *editor) noteWrites(n ast.Node) {
	for _, x := range e.written(n) {
		// A call that decodes a table once does not make it state. A function with a body has its own writes.
		if _, isCall := n.(*ast.CallExpr); !isCall || !e.prepares() {
			e.noteWrittenTypes(x)
		}
		v := e.code.variable(e.owner(x.Expr, x.indirect))
		if v == nil || e.initializes() {
			continue
		}
		v.isWritten = true
		v.changes = v.changes || !e.runsOnce()
		v.isDeep = v.isDeep || !e.isShallow(n, x)
	}
}

// noteWrittenTypes records the types of the references through which a write goes.
func (e *editor) noteWrittenTypes(x target) {
	for part, isOuter := x.Expr, true; part != nil; part, isOuter = operand(part), false {
		if t := e.Info.TypeOf(part); isReference(t) && (x.indirect || !isOuter) {
			e.code.TypeUses.Written[typeKey(t)] = true
		}
	}
}

// typeKey returns a name that is the same for all instances of a generic type.
func typeKey(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Pointer:
		return "*" + typeKey(t.Elem())
	case *types.Named:
		return t.Origin().String()
	}
	return t.String()
}

// operand returns the x of x.f, x[i], *x or (x), and otherwise nil.
func operand(x ast.Expr) ast.Expr {
	switch x := x.(type) {
	case *ast.SelectorExpr:
		return x.X
	case *ast.IndexExpr:
		return x.X
	case *ast.StarExpr:
		return x.X
	case *ast.ParenExpr:
		return x.X
	}
	return nil
}

// isShallow reports whether a write of the node n is like v = x, v[k] = x or delete(v, k).
func (e *editor) isShallow(n ast.Node, x target) bool {
	if call, ok := n.(*ast.CallExpr); ok {
		return e.Info.Types[call.Fun].IsBuiltin() && e.stateIn(x.Expr) != nil
	}
	if index, ok := x.Expr.(*ast.IndexExpr); ok {
		return !x.indirect && e.stateIn(index.X) != nil
	}
	return !x.indirect && e.stateIn(x.Expr) != nil
}

// initializes reports whether the visited node runs only while packages are initialized.
func (e *editor) initializes() bool {
	_, inLiteral := gocode.EnclosingFunc(e.parents).(*ast.FuncLit)
	return e.function == "init" && !inLiteral
}

// runsOnce reports whether the visited node runs only once in a process.
func (e *editor) runsOnce() bool {
	return slices.ContainsFunc(e.parents, e.keepsForLaterRuns) || e.code.runsOnce(e.enclosingName())
}

// prepares reports whether the visited node runs only during the initialization, or only once after it.
func (e *editor) prepares() bool { return e.initializes() || e.runsOnce() }

// noteMention records the visited node if it names a variable.
func (e *editor) noteMention(n ast.Node, inHarness bool) {
	obj := e.stateIn(n)
	if obj == nil {
		return
	}
	v := e.code.variable(obj)
	if sel, ok := e.parent().(*ast.SelectorExpr); ok && sel.Sel == n { // the selector has been noted
		return
	}
	if id, ok := n.(*ast.Ident); ok && e.Info.Defs[id] != nil {
		v.declare(e.Package, e.parent().(*ast.ValueSpec), id)
		v.ofHarness = inHarness
		return
	}
	x := n.(ast.Expr)
	v.isRead = v.isRead || !e.isOnlyUpdated(x)
	v.isDescribed = v.isDescribed || inHarness && e.describesCluster(e.parents[0])
	if t := e.handedOn(x); t != nil {
		v.passedAs = append(v.passedAs, typeKey(t))
	}
	e.noteExposure(v, x)
	v.isPrepared = v.isPrepared || e.prepares()
	v.isPinned = v.isPinned || e.isSentinel(x)
	// An initializer may keep a reference to the variable, which a copy of either would break.
	if gocode.EnclosingFunc(e.parents) == nil && !gocode.Is[*types.Basic](obj.Type()) {
		v.isPinned = true
		for name := range gocode.Nodes[*ast.Ident](e.parents[1]) {
			if other := e.code.variable(e.stateIn(name)); other != nil {
				other.isPinned = true
			}
		}
	}
}

func (v *variable) declare(p *Package, spec *ast.ValueSpec, name *ast.Ident) {
	v.owner, v.spec = p, spec
	if len(spec.Values) == len(spec.Names) {
		v.value = spec.Values[slices.Index(spec.Names, name)]
	}
}

// update matches the methods by which code changes a metric.
var update = regexp.MustCompile(`^(Add|Dec|Inc|Set|Store)($|[A-Z0-9])`)

// isOnlyUpdated reports whether the visited variable is assigned to, or is in a statement such as v.n++ or v.Add(1).
func (e *editor) isOnlyUpdated(x ast.Expr) bool {
	for i, parent := range slices.Backward(e.parents) {
		switch parent := parent.(type) {
		case *ast.IncDecStmt:
			return true
		case *ast.AssignStmt:
			return slices.Contains(parent.Lhs, x)
		case *ast.CallExpr:
			sel, ok := parent.Fun.(*ast.SelectorExpr)
			_, dropsResult := e.parents[i-1].(*ast.ExprStmt)
			isAtomic := ok && types.ExprString(sel.X) == "atomic"
			return ok && dropsResult && update.MatchString(sel.Sel.Name) && (x == sel || isAtomic && x == parent.Args[0])
		case *ast.UnaryExpr:
			if parent.Op != token.AND {
				return false
			}
			x = parent
		case ast.Expr:
			if operand(parent) != x {
				return false
			}
			x = parent
		default:
			return false
		}
	}
	return false
}

// handedOn returns the type of the visited variable x, or of its address, if that is a pointer or a map which the code
// stores, returns or passes to a function. It returns nil otherwise.
func (e *editor) handedOn(x ast.Expr) types.Type {
	parent := e.parent()
	if address, ok := parent.(*ast.UnaryExpr); ok && address.Op == token.AND {
		x, parent = address, e.grandparent()
	}
	isHandedOn := false
	switch parent := parent.(type) {
	case *ast.KeyValueExpr, *ast.CompositeLit, *ast.ReturnStmt:
		isHandedOn = true
	case *ast.AssignStmt:
		isHandedOn = slices.Contains(parent.Rhs, x)
	case *ast.CallExpr:
		isHandedOn = parent.Fun != x && !e.Info.Types[parent.Fun].IsBuiltin()
	}
	if t := e.Info.TypeOf(x); isHandedOn && t != nil && (gocode.Is[*types.Pointer](t) || gocode.Is[*types.Map](t)) {
		return t
	}
	return nil
}

// isSentinel reports whether the visited variable is a pointer whose identity matters: an error, or an operand of a
// comparison with anything but nil. Checks and other nodes have to see the same one.
func (e *editor) isSentinel(x ast.Expr) bool {
	t := e.Info.TypeOf(x)
	if t == nil || !gocode.Is[*types.Pointer](t) {
		return false
	}
	switch parent := e.parent().(type) {
	case *ast.BinaryExpr:
		return !e.Info.Types[parent.X].IsNil() && !e.Info.Types[parent.Y].IsNil()
	case *ast.CaseClause:
		return true
	}
	return isError(t)
}

func isError(t types.Type) bool {
	return types.Implements(t, types.Universe.Lookup("error").Type().Underlying().(*types.Interface))
}

// describesCluster reports whether a declaration has a function with a nodes.Cluster as its parameter.
func (e *editor) describesCluster(decl ast.Node) bool {
	for signature := range gocode.Nodes[*ast.FuncType](decl) {
		for _, param := range signature.Params.List {
			if t := e.Info.TypeOf(param.Type); t != nil && strings.HasPrefix(types.Unalias(t).String(), "*"+module.Runtime+"/nodes.Cluster[") {
				return true
			}
		}
	}
	return false
}
