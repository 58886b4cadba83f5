package site

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/access"
)

// An effect is what a statement does, outside of its blocks, that other goroutines can see. One that
// has several has the last.
type effect int

const (
	none    effect = iota
	touches        // memory that may be shared, or calls a function that may
	doesIO         // on a connection or a file
	isAtomic
	signals // or waits: on a channel, or in package sync
	locks
	unlocks
	logs
)

// lockMethods go by their names, so that a type which wraps a mutex counts too.
var lockMethods = map[string]effect{"Lock": locks, "RLock": locks, "Unlock": unlocks, "RUnlock": unlocks}

// logName matches the functions of log, slog, zap, logrus, zerolog and their like, but those that do not return.
var logName = regexp.MustCompile(`^(?i:print|log|trace|debug|info|notice|warn|warning|error|msg)(f|ln|w|S|Context|Attrs)?$|[a-z](Log|Debug|Info|Notice|Warn|Error)f$`)

// pure are packages whose functions touch only what they are given.
const pure = " bytes cmp encoding/binary encoding/hex errors fmt maps math math/bits path path/filepath slices sort strconv strings unicode unicode/utf8 "

// calledName returns the name of the function that a statement only calls, and how many arguments it gets.
func calledName(n ast.Node) (name string, args int) {
	s, _ := n.(*ast.ExprStmt)
	if s == nil {
		return "", 0
	}
	call, _ := s.X.(*ast.CallExpr)
	if call == nil {
		return "", 0
	}
	return gocode.Name(call.Fun), len(call.Args)
}

// Logs reports whether a statement only calls a function of a logger.
func Logs(s ast.Stmt) bool {
	name, args := calledName(s)
	return args > 0 && logName.MatchString(name)
}

// lockEffect returns locks or unlocks for a statement that is such a call, and else none.
func lockEffect(n ast.Node) effect {
	name, args := calledName(n)
	return effectIf(args == 0, lockMethods[name])
}

// hasLock reports whether a statement takes a lock, outside of its function literals.
func hasLock(s ast.Stmt) (found bool) {
	ast.Inspect(s, func(n ast.Node) bool {
		found = found || lockEffect(n) == locks
		_, isExpr := n.(ast.Expr)
		return !found && !isExpr
	})
	return found
}

// beginsWithLock reports whether the first thing that a statement does is to take a lock. The place
// before it is always a site, so that a delay can come just before the lock.
func beginsWithLock(s ast.Stmt) bool {
	switch s := unlabeled(s).(type) {
	case *ast.BlockStmt:
		return len(s.List) > 0 && beginsWithLock(s.List[0])
	case *ast.IfStmt:
		return beginsWithLock(s.Init)
	case *ast.ForStmt:
		return beginsWithLock(s.Init)
	case *ast.SwitchStmt:
		return beginsWithLock(s.Init)
	default:
		return lockEffect(s) == locks
	}
}

// setsAtomic reports whether a statement only stores into an atomic variable. A caller may have loaded that just before.
func (w *walker) setsAtomic(s ast.Stmt) bool {
	name, _ := calledName(s)
	return strings.HasPrefix(name, "Store") && w.effectOf(s) == isAtomic
}

// Spins returns the bodies of the loops that only poll atomics or locks, so that only another goroutine can end them.
func (f *File) Spins(d ast.Decl) (bodies []*ast.BlockStmt) {
	for loop := range gocode.Nodes[*ast.ForStmt](d) {
		polls, works := false, false
		for n := range ast.Preorder(loop) {
			switch n := n.(type) {
			case *ast.CallExpr:
				kind := access.Of(f.Info, nil, n)
				isPoll := kind == access.Atomic || kind == access.TryLock
				polls, works = polls || isPoll, works || !isPoll && !f.Info.Types[n.Fun].IsType()
			case *ast.AssignStmt:
				works = works || n.Tok != token.DEFINE
			case *ast.IncDecStmt, *ast.SelectStmt, *ast.SendStmt:
				works = true
			}
		}
		if polls && !works {
			bodies = append(bodies, loop.Body)
		}
	}
	return bodies
}

func (w *walker) effectOf(s ast.Stmt) (e effect) {
	switch lock := lockEffect(s); {
	case lock != none:
		return lock
	case Logs(s):
		return logs
	}
	if _, later := s.(*ast.DeferStmt); later {
		return none
	}
	shallow(s, func(n ast.Node) { e = max(e, w.effectOfPart(n)) })
	return e
}

func (w *walker) effectOfPart(n ast.Node) effect {
	switch n := n.(type) {
	case *ast.SendStmt, *ast.SelectStmt, *ast.GoStmt:
		return signals
	case *ast.RangeStmt:
		return effectIf(gocode.Is[*types.Chan](w.Info.TypeOf(n.X)), signals)
	case *ast.UnaryExpr:
		return effectIf(n.Op == token.ARROW, signals)
	case *ast.CallExpr:
		return w.effectOfCall(n)
	case *ast.SelectorExpr:
		s := w.Info.Selections[n]
		return effectIf(s != nil && s.Kind() == types.FieldVal && s.Indirect(), touches)
	case *ast.StarExpr:
		return effectIf(w.Info.Types[n].IsValue(), touches)
	case *ast.IndexExpr:
		return effectIf(gocode.Is[*types.Map](w.Info.TypeOf(n.X)), touches)
	case *ast.Ident: // of the package, or of a function around this one
		v, ok := w.Info.Uses[n].(*types.Var)
		return effectIf(ok && !v.IsField() && (v.Pos() < w.fn.Pos() || w.fn.End() <= v.Pos()), touches)
	}
	return none
}

func effectIf(so bool, e effect) effect {
	if so {
		return e
	}
	return none
}

func (w *walker) effectOfCall(call *ast.CallExpr) effect {
	if kind := access.Of(w.Info, nil, call); kind == access.Write || kind == access.File {
		return doesIO
	}
	switch callee := typeutil.Callee(w.Info, call).(type) {
	case *types.Builtin:
		return effectIf(callee.Name() == "close", signals)
	case *types.Func:
		switch pkg := callee.Pkg(); {
		case pkg == nil, strings.Contains(pure, " "+pkg.Path()+" "): // without a package it is error.Error
			return none
		case pkg.Path() == "sync/atomic":
			return isAtomic
		case pkg.Path() == "sync":
			return signals
		}
	}
	return effectIf(!w.Info.Types[call.Fun].IsType(), touches)
}

var errorType = types.Universe.Lookup("error").Type().Underlying().(*types.Interface)

// testsError reports whether a condition compares an error with nil by op. For != it may also ask
// package errors about one, or have that as a part.
func (w *walker) testsError(cond ast.Expr, op token.Token) bool {
	switch x := ast.Unparen(cond).(type) {
	case *ast.CallExpr:
		fn := typeutil.StaticCallee(w.Info, x)
		return op == token.NEQ && fn != nil && fn.Pkg() != nil && fn.Pkg().Path() == "errors"
	case *ast.BinaryExpr:
		if x.Op == token.LAND || x.Op == token.LOR {
			return op == token.NEQ && (w.testsError(x.X, op) || w.testsError(x.Y, op))
		}
		t := w.Info.TypeOf(x.X)
		return x.Op == op && w.Info.Types[x.Y].IsNil() && t != nil && types.Implements(t, errorType)
	}
	return false
}
