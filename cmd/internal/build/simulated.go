package build

import (
	"context"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// context returns the context for go commands about the package. They build a simulated one
// with cgo only if it has C, unless the user has set CGO_ENABLED or the race detector needs it.
func (p *Package) context(ctx context.Context) context.Context {
	if !p.HasOverlay() {
		return ctx
	}
	return buildid.ChooseCgo(ctx, p.Dir, p.Patterns()).Context(ctx)
}

// Patterns name the target and its programs for go list.
func (p *Package) Patterns() []string { return append([]string{"."}, p.RequiredPrograms()...) }

// findPrograms finds the calls of Program and Upgrade in the test files of one package. Those whose path is
// not a constant fail when the harness runs.
func (p *Package) findPrograms(fset *token.FileSet, files []*ast.File) {
	harnesses := ordered.Filter(files, isHarness)
	if len(harnesses) == 0 {
		return
	}
	// Without its imports the package has type errors, but its own constants still get their values.
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	_, _ = (&types.Config{Error: func(error) {}}).Check("", fset, files, info)
	for _, file := range harnesses {
		for call := range gocode.Nodes[*ast.CallExpr](file) {
			if path := programOf(call, info); path != "" {
				p.Programs = ordered.Add(p.Programs, path)
			}
		}
	}
}

func isHarness(file *ast.File) bool { return imports(file, module.Runtime+"/cluster") }

func usesNodes(file *ast.File) bool { return imports(file, module.Runtime+"/nodes") }

// hasGoroutines reports whether test files use package nodes, and assign to the field Goroutines.
func hasGoroutines(files []*ast.File) bool {
	return slices.ContainsFunc(files, usesNodes) && slices.ContainsFunc(files, setsGoroutines)
}

func setsGoroutines(file *ast.File) bool {
	for s := range gocode.Nodes[*ast.AssignStmt](file) {
		isOff := len(s.Rhs) == 1 && types.ExprString(s.Rhs[0]) == "false"
		for _, x := range s.Lhs {
			if field, ok := x.(*ast.SelectorExpr); ok && field.Sel.Name == "Goroutines" && !isOff {
				return true
			}
		}
	}
	return false
}

// programOf returns the path in a call of Program or Upgrade, or "".
func programOf(call *ast.CallExpr, info *types.Info) string {
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	if !isMethod || len(call.Args) < 2 || method.Sel.Name != "Program" && method.Sel.Name != "Upgrade" {
		return ""
	}
	// A client may have a method Upgrade too, whose argument is no path.
	if path := gocode.ConstantString(info, call.Args[1]); path != "" && (method.Sel.Name == "Program" || strings.Contains(path, "/")) {
		return path
	}
	return stringOf(call.Args[1])
}

// OwnPrograms returns the Programs in the main module, which are instrumented.
func (p *Package) OwnPrograms() []string { return ordered.Filter(p.RequiredPrograms(), p.inOwnModule) }

func (p *Package) inOwnModule(importPath string) bool {
	return strings.HasPrefix(importPath+"/", p.Module.Path+"/")
}
