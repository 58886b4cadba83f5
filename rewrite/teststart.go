package rewrite

import (
	"go/ast"
	"go/types"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// planTests lets the tests, fuzz tests, benchmarks and examples of the
// patterns say that they start. A test is called by the import path of its
// package and its name.
func (prog *program) planTests() {
	for _, f := range filesOf(prog.tests) {
		for _, fn := range gocode.Funcs(f.ast) {
			if p := f.pkg; p.runs(fn) {
				p.texts[p.addedTest("start")] = startText
				name := strconv.Quote(p.ForTest + "." + fn.Name.Name)
				f.InsertFirst(f.tok.Offset(fn.Body.Lbrace)+1, p.Prefix+"start("+name+"); ")
			}
		}
	}
}

// runs reports whether go test runs a function, by its name and its parameter.
func (p *pkg) runs(fn *ast.FuncDecl) bool {
	obj, ok := p.TypesInfo.Defs[fn.Name].(*types.Func)
	if !ok || fn.Recv != nil {
		return false
	}
	sig := obj.Signature()
	if sig.TypeParams().Len() > 0 || sig.Results().Len() > 0 {
		return false
	}
	for _, kind := range []struct{ prefix, param string }{{"Test", "T"}, {"Fuzz", "F"}, {"Benchmark", "B"}} {
		if IsTest(fn.Name.Name, kind.prefix) {
			return sig.Params().Len() == 1 && sig.Params().At(0).Type().String() == "*testing."+kind.param
		}
	}
	return IsTest(fn.Name.Name, "Example") && sig.Params().Len() == 0
}

// IsTest reports whether go test takes a function of that name: no lower-case letter
// follows the prefix, so that Testing is no test.
func IsTest(name, prefix string) bool {
	rest, ok := strings.CutPrefix(name, prefix)
	r, _ := utf8.DecodeRuneInString(rest)
	return ok && !unicode.IsLower(r)
}

const startText = `import ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"

func ijongo_start(name ijongo_rt.String) { ijongo_rt.StartTest(name) }
`
