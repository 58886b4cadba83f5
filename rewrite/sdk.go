package rewrite

import (
	"cmp"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/antithesis"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// planSDK plans the uses of the Antithesis SDK in a file.
func (prog *program) planSDK(f *file) {
	for _, name := range antithesis.Packages {
		for _, u := range f.usesOf(antithesis.Module + "/" + name) {
			if full := name + "." + u.fn.Name(); !antithesis.Neutral(full) {
				prog.planSDKUse(f, u, full)
			}
		}
	}
}

func (prog *program) planSDKUse(f *file, u use, name string) {
	fn, known := antithesis.Functions[name]
	a := adoption{Verb: fn.Verb, Name: name, From: probe.FromAntithesis, pos: prog.position(f, u.node)}
	switch a.Rare, a.leftOut = fn.Optional, u.unusable(f); {
	case !known:
		a.leftOut = "no annotation matches it"
	case a.leftOut == "" && fn.Verb != "":
		message := u.stringArgument()
		if a.Name = cmp.Or(fn.Name, gocode.ConstantString(f.pkg.TypesInfo, message)); a.Name == "" {
			a.Name = types.ExprString(message)
		}
	}
	id, ok := prog.adopt(f, a)
	if !ok {
		return
	}
	wrapper, c := f.pkg.sdkWrapper(fn), u.call
	if fn.Result {
		f.wrap(c.Pos(), c.End(), wrapper+"(")
		return
	}
	if explicit, ok := ast.Unparen(c.Fun).(*ast.IndexExpr); ok {
		wrapper += "[" + types.ExprString(explicit.Index) + "]"
	}
	leading := slices.DeleteFunc([]string{id, fn.Extra}, func(arg string) bool { return arg == "" })
	f.wrap(c.Lparen+1, c.Rparen, wrapper+"("+strings.Join(append(leading, ""), ", "))
}

// sdkWrapper declares the wrapper of a function in p, and returns its name.
func (p *pkg) sdkWrapper(fn antithesis.Function) string {
	file, stem := p.added("sdk_"+fn.File+".go"), "sdk"
	if p.ForTest != "" { // the package itself may have them too
		file, stem = p.addedTest("sdk_"+fn.File+"_"), "testsdk"
	}
	p.texts[file] = strings.ReplaceAll(fn.Declarations(), "ijongo_sdk", "ijongo_"+stem)
	return p.Prefix + stem + fn.Wrapper
}
