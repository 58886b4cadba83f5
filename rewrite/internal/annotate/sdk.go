package annotate

import (
	"cmp"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/antithesis"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// planSDK plans the uses of the Antithesis SDK in a file.
func (ad *Adopter) planSDK(f *load.File) {
	for _, name := range antithesis.Packages {
		for _, u := range usesOf(f, antithesis.Module+"/"+name) {
			if full := name + "." + u.fn.Name(); !antithesis.Neutral(full) {
				ad.planSDKUse(f, u, full)
			}
		}
	}
}

func (ad *Adopter) planSDKUse(f *load.File, u use, name string) {
	fn, known := antithesis.Functions[name]
	a := adoption{Verb: fn.Verb, Name: name, From: probe.FromAntithesis, pos: ad.Position(f, u.node)}
	switch a.Rare, a.leftOut = fn.Optional, u.unusable(f); {
	case !known:
		a.leftOut = "no annotation matches it"
	case a.leftOut == "" && fn.Verb != "":
		message := u.stringArgument()
		if a.Name = cmp.Or(fn.Name, gocode.ConstantString(f.Pkg.TypesInfo, message)); a.Name == "" {
			a.Name = types.ExprString(message)
		}
	}
	id, ok := ad.adopt(f, a)
	if !ok {
		return
	}
	wrapper, c := sdkWrapper(f.Pkg, fn), u.call
	if fn.Result {
		wrapUse(f, c.Pos(), c.End(), wrapper+"(")
		return
	}
	if explicit, ok := ast.Unparen(c.Fun).(*ast.IndexExpr); ok {
		wrapper += "[" + types.ExprString(explicit.Index) + "]"
	}
	leading := slices.DeleteFunc([]string{id, fn.Extra}, func(arg string) bool { return arg == "" })
	wrapUse(f, c.Lparen+1, c.Rparen, wrapper+"("+strings.Join(append(leading, ""), ", "))
}

// sdkWrapper declares the wrapper of a function in p, and returns its name.
func sdkWrapper(p *load.Package, fn antithesis.Function) string {
	file, stem := p.Added("sdk_"+fn.File+".go"), "sdk"
	if p.ForTest != "" { // the package itself may have them too
		file, stem = p.AddedTest("sdk_"+fn.File+"_"), "testsdk"
	}
	p.Texts[file] = strings.ReplaceAll(fn.Declarations(), "ijongo_sdk", "ijongo_"+stem)
	return p.Prefix + stem + fn.Wrapper
}
