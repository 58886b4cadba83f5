package build

import (
	"context"
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/project/source"
)

// context returns the context for go commands about the package. They build a simulated one
// with cgo only if it has C, unless the user has set CGO_ENABLED or the race detector needs it.
func (p *Package) context(ctx context.Context) context.Context {
	if !p.Simulated {
		return ctx
	}
	return source.ChooseCgo(ctx, p.Dir, p.patterns()).Context(ctx)
}

// patterns name the target and its programs for go list.
func (p *Package) patterns() []string { return append([]string{"."}, p.RequiredPrograms()...) }

// findPrograms finds the calls of Program and Upgrade in a harness. Those with something else than a
// literal fail when the harness runs.
func (p *Package) findPrograms(file *ast.File) {
	for call := range gocode.Nodes[*ast.CallExpr](file) {
		if len(call.Args) < 2 {
			continue
		}
		method, isMethod := call.Fun.(*ast.SelectorExpr)
		path, isLiteral := call.Args[1].(*ast.BasicLit)
		if !isMethod || method.Sel.Name != "Program" && method.Sel.Name != "Upgrade" || !isLiteral {
			continue
		}
		if s, err := strconv.Unquote(path.Value); err == nil && !slices.Contains(p.Programs, s) {
			p.Programs = append(p.Programs, s)
		}
	}
}

// OwnPrograms returns the Programs in the main module, which are instrumented.
func (p *Package) OwnPrograms() (own []string) {
	for _, path := range p.RequiredPrograms() {
		if strings.HasPrefix(path+"/", p.Module.Path+"/") {
			own = append(own, path)
		}
	}
	return own
}
