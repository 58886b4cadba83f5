package mutant

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// dropping returns the edit that makes a statement depend on the switch.
func dropping(s ast.Stmt) Edit { return Edit{Node: s, Open: "if @keep(#) { ", Close: " }"} }

// statement adds the place of a statement in a list, if that changes shared state or sends.
func (w *walker) statement(s ast.Stmt) {
	if kind := w.kindOf(s); kind != "" {
		w.add(kind, s, "", dropping(s))
	}
}

func (w *walker) kindOf(s ast.Stmt) Kind {
	switch s := s.(type) {
	case *ast.AssignStmt:
		if s.Tok != token.DEFINE && !slices.ContainsFunc(s.Lhs, w.isLocal) {
			return DroppedAssignment
		}
	case *ast.IncDecStmt:
		if !w.isLocal(s.X) {
			return DroppedAssignment
		}
	case *ast.SendStmt:
		return DroppedSend
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			return w.kindOfCall(call)
		}
	}
	return ""
}

// sendName matches the functions that pass a message on, or wake a goroutine.
var sendName = regexp.MustCompile(`^(?i:send|broadcast|bcast|publish|notify|signal|respond|reply)|[a-z](Send|Notify)`)

func (w *walker) kindOfCall(call *ast.CallExpr) Kind {
	switch callee := typeutil.Callee(w.Info, call).(type) {
	case *types.Builtin:
		if callee.Name() == "delete" && !w.isLocal(call.Args[0]) {
			return DroppedAssignment
		}
	case *types.Func:
		switch name := callee.Name(); {
		case callee.Pkg() == nil || callee.Pkg().Path() == "os/signal":
		case callee.Pkg().Path() == "sync/atomic" && (strings.HasPrefix(name, "Store") || strings.HasPrefix(name, "Add")):
			return DroppedAssignment
		case sendName.MatchString(name):
			return DroppedSend
		}
	}
	return ""
}

// isLocal reports whether an expression is a variable of a function, or an element of one. A field is not:
// it is state, or a part of a message.
func (w *walker) isLocal(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		v := w.Info.Uses[e]
		return v == nil || v.Parent() != v.Pkg().Scope()
	case *ast.IndexExpr:
		return w.isLocal(e.X)
	}
	return false
}

// lockMethods has the change that each makes to the number of locks that are held.
var lockMethods = map[string]int{"Lock": 1, "RLock": 1, "Unlock": -1, "RUnlock": -1}

// A lockUse is a call of one of those.
type lockUse struct {
	mutex string
	call  *ast.CallExpr
	takes bool
}

// locks adds a place for each mutex that a function first locks and then unlocks. The mutant drops all its
// statements together, since an unlock without its lock would only crash.
func (w *walker) locks(body *ast.BlockStmt) {
	statements := map[*ast.CallExpr]ast.Stmt{}
	ast.Inspect(body, func(n ast.Node) bool {
		for _, s := range annot.Statements(n) {
			switch s := s.(type) {
			case *ast.DeferStmt:
				statements[s.Call] = s
			case *ast.ExprStmt:
				if call, ok := s.X.(*ast.CallExpr); ok {
					statements[call] = s
				}
			}
		}
		_, isLiteral := n.(*ast.FuncLit)
		return !isLiteral
	})
	for _, uses := range ordered.Groups(lockUses(body), func(u lockUse) string { return u.mutex }) {
		var edits []Edit
		whole := uses[0].takes
		for _, u := range uses {
			s := statements[u.call]
			edits = append(edits, dropping(s))
			whole = whole && s != nil
		}
		if released := !uses[len(uses)-1].takes; whole && released {
			w.add(DroppedLock, edits[0].Node, "", edits...)
		}
	}
}

// lockUses returns those of a function and its literals, in the order of the source.
func lockUses(body *ast.BlockStmt) (uses []lockUse) {
	for call := range gocode.Nodes[*ast.CallExpr](body) {
		if method, ok := call.Fun.(*ast.SelectorExpr); ok && len(call.Args) == 0 && lockMethods[method.Sel.Name] != 0 {
			uses = append(uses, lockUse{types.ExprString(method.X), call, lockMethods[method.Sel.Name] > 0})
		}
	}
	return uses
}
