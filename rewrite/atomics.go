package rewrite

import (
	"go/ast"
	"go/types"
	"go/version"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// planAtomics lets a simulation see in which order goroutines use an atomic variable. Locks and
// channels are calls that it can edit, but the compiler turns these into instructions:
//
//	atomic.AddInt64(&s.n, 1)    atomic.AddInt64(ijongo_sim.SimStore(&s.n), 1)
//	s.closed.Load()             ijongo_sim.SimLoad(&s.closed).Load()
//
// It is planned after the annotations and counters, so that it is innermost where insertions meet.
func (p *pkg) planAtomics(f *file) {
	if f.skipped != "" || f.cgo != nil || !hasGenerics(p.TypesInfo.FileVersions[f.ast]) {
		return
	}
	sim, used := p.Prefix+"sim", false
	for call := range gocode.Nodes[*ast.CallExpr](f.ast) {
		variable, name := p.atomicUse(call)
		if variable == nil || f.excluded(call.Pos()) {
			continue
		}
		open := sim + ".SimStore("
		if strings.HasPrefix(name, "Load") {
			open = sim + ".SimLoad("
		}
		if !p.isPointer(variable) {
			open += "&"
		}
		f.Insert(f.tok.Offset(variable.Pos()), open)
		f.InsertFirst(f.tok.Offset(variable.End()), ")")
		used = true
	}
	if used {
		f.InsertFirst(f.tok.Offset(f.ast.Name.End()), "; import "+sim+` "runtime"`)
	}
}

func (p *pkg) isPointer(e ast.Expr) bool {
	return gocode.Is[*types.Pointer](p.TypesInfo.TypeOf(e))
}

func hasGenerics(goVersion string) bool {
	return goVersion == "" || version.Compare(goVersion, "go1.18") >= 0
}

// atomicUse returns the variable of a call of package sync/atomic, or a pointer to it, and the name of
// the function. The variable is nil for other calls, and where no expression stands for it.
func (p *pkg) atomicUse(call *ast.CallExpr) (variable ast.Expr, name string) {
	fn := typeutil.StaticCallee(p.TypesInfo, call)
	if fn == nil || fn.Pkg() == nil || fn.Pkg().Path() != "sync/atomic" {
		return nil, ""
	}
	sel, _ := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	switch method := p.TypesInfo.Selections[sel]; {
	case method == nil:
		if p.isPointer(call.Args[0]) {
			variable = call.Args[0]
		}
	case method.Kind() == types.MethodVal && len(method.Index()) == 1: // not of an embedded field
		variable = sel.X
	}
	return variable, fn.Name()
}
