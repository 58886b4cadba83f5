package simulate

import (
	"go/ast"
	"go/types"
	"strconv"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// PlanTests lets the tests, fuzz tests, benchmarks and examples of the
// patterns say that they start. A test is called by the import path of its
// package and its name.
func (hk *Hooker) PlanTests() {
	for _, f := range load.FilesOf(hk.TestPkgs) {
		for _, fn := range gocode.Funcs(f.AST) {
			if p := f.Pkg; isRunByGoTest(p, fn) {
				p.Texts[p.AddedTest("start")] = startText
				name := strconv.Quote(p.ForTest + "." + fn.Name.Name)
				f.InsertFirst(f.Tok.Offset(fn.Body.Lbrace)+1, p.Prefix+"start("+name+"); ")
			}
		}
	}
}

// isRunByGoTest reports whether go test runs a function, by its name and its parameter.
func isRunByGoTest(p *load.Package, fn *ast.FuncDecl) bool {
	obj, ok := p.TypesInfo.Defs[fn.Name].(*types.Func)
	if !ok || fn.Recv != nil {
		return false
	}
	sig := obj.Signature()
	if sig.TypeParams().Len() > 0 || sig.Results().Len() > 0 {
		return false
	}
	for _, kind := range []struct{ prefix, param string }{{"Test", "T"}, {"Fuzz", "F"}, {"Benchmark", "B"}} {
		if gocode.IsTest(fn.Name.Name, kind.prefix) {
			return sig.Params().Len() == 1 && sig.Params().At(0).Type().String() == "*testing."+kind.param
		}
	}
	return gocode.IsTest(fn.Name.Name, "Example") && sig.Params().Len() == 0
}

const startText = `import ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"

func ijongo_start(name ijongo_rt.String) { ijongo_rt.StartTest(name) }
`
