package simulate

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Hooker connects fuzz functions, clients and tests to the runtime.
type Hooker struct {
	*load.Code
}

// PlanHooks turns every f.Fuzz of a *testing.F into a call of the engine. A program that is
// a machine of a cluster tells its harness what it has touched.
func (hk *Hooker) PlanHooks() {
	for _, p := range slices.Concat(hk.Pkgs, hk.Sited, hk.TestPkgs) {
		if p.Name == "main" && p.ForTest == "" {
			p.Texts[p.Added("program.go")] = "import _ \"" + module.Runtime + "/cluster\"\n"
		}
		if p.Mod != hk.Main {
			continue
		}
		if p.ForTest != "" {
			p.Texts[hookName(p)] = "" // what is instrumented may be in such a program alone
		}
		hooked := false
		for _, f := range p.Files {
			hooked = hookFuzz(p, f) || hooked
		}
		if base := hk.PackageByPath(p.PkgPath); hooked && (p == base || base == nil || base.Texts[hookName(base)] == "") {
			p.Texts[hookName(p)] = hookText // test files in a package have what that has
		}
	}
}

const hookText = `import (
	ijongo_engine "github.com/ijongo/ijongo/runtime/tool/hook"
	ijongo_testing "testing"
)

func ijongo_fuzz(f *ijongo_testing.F) func(interface{}) { return ijongo_engine.Fuzz(f) }
`

// hookName is the name of the file that declares the hook.
func hookName(p *load.Package) string {
	if p.ForTest == "" {
		return p.Prefix + "hook.go"
	}
	return p.AddedTest("")
}

// hookFuzz replaces the selectors of f, and reports whether there are any:
//
//	x.Fuzz(func(t *testing.T, data []byte) { … })
//	ijongo_fuzz(x.F)(func(t *testing.T, data []byte) { … })
//
// The method expression (*testing.F).Fuzz becomes a function that does the same.
func hookFuzz(p *load.Package, f *load.File) (hooked bool) {
	for sel := range gocode.Nodes[*ast.SelectorExpr](f.AST) {
		s := p.TypesInfo.Selections[sel]
		if s == nil || !isFuzzMethod(s.Obj()) {
			continue
		}
		path := embeddedPath(s)
		before, after := p.Prefix+"fuzz(", path+")"
		if s.Kind() == types.MethodExpr {
			x, fn := p.Prefix+"x", p.Prefix+"fn"
			before = "func(" + x + " "
			after = ", " + fn + " interface{}) { " + p.Prefix + "fuzz(" + x + path + ")(" + fn + ") }"
		}
		hooked = true
		f.Insert(f.Tok.Offset(sel.Pos()), before)
		f.Replace(f.Tok.Offset(sel.X.End()), f.Tok.Offset(sel.End()), after)
	}
	return hooked
}

func isFuzzMethod(obj types.Object) bool {
	fn, ok := obj.(*types.Func)
	return ok && fn.FullName() == "(*testing.F).Fuzz"
}

// embeddedPath is the selection of the embedded fields through which s goes,
// such as ".F".
func embeddedPath(s *types.Selection) string {
	var path strings.Builder
	for _, field := range gocode.Embedded(s) {
		path.WriteString("." + field.Name())
	}
	return path.String()
}
