package rewrite

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strconv"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/annot"
	ijon "github.com/ijongo/ijongo/runtime"
)

// An adopter makes annotations of what the code says to other tools. That was not written for
// us, so what cannot be used is listed with the reason, and is no fault.
type adopter struct {
	*program
	listed []*Directive
}

func (prog *program) planAdopted() []*Directive {
	a := adopter{program: prog}
	for _, p := range prog.pkgs {
		for _, f := range p.files {
			a.planGofail(f)
			a.planFailpoints(f)
		}
	}
	return a.listed
}

// An adoption is a comment or call that is to become an annotation.
type adoption struct {
	ijon.Annotation // Verb, Name, From and Clauses
	pos             token.Position
	leftOut         string // why it cannot
}

// adopt lists an adoption, and returns the ID of its annotation unless it is left out. Those of
// a package that have the same origin, verb and name are one.
func (prog *adopter) adopt(f *file, a adoption) (id string, ok bool) {
	a.Package, a.Key = f.pkg.PkgPath, fmt.Sprintf("%s:%s %s %s", f.pkg.PkgPath, a.From, a.Verb, a.Name)
	all := prog.annotations
	n, known := all.ids[a.Key]
	switch r := f.regionAt(a.pos.Offset); {
	case f.skipped != "":
		a.leftOut = f.skipped
	case r != nil:
		a.leftOut = describeRegion(r)
	case !known && len(all.list) == maxAnnotations:
		a.leftOut = fmt.Sprintf("more than %d annotations", maxAnnotations)
	}
	d := &Directive{Pos: a.pos, Verb: string(a.Verb), Name: a.Name, From: string(a.From), Status: Injected}
	prog.listed = append(prog.listed, d)
	if a.leftOut != "" {
		d.Status, d.Reason = Warned, a.leftOut
		return "", false
	}
	if !known {
		n = all.add(&annotation{Annotation: Annotation{Annotation: a.Annotation}, first: a.pos})
	}
	all.list[n].Pos = append(all.list[n].Pos, prog.At(a.pos))
	return strconv.Itoa(n), true
}

func (prog *adopter) planGofail(f *file) {
	for _, fp := range annot.Failpoints(prog.Fset, f.ast, f.Src) {
		place := ijon.Annotation{Verb: ijon.VerbPlace, Name: fp.Name, From: ijon.FromGofail}
		if id, ok := prog.adopt(f, adoption{place, fp.Pos, fp.LeftOut}); ok {
			f.Insert(fp.Offset, f.pkg.Use("place")+"("+id+"); ")
		}
	}
}

const failpointPackage = "github.com/pingcap/failpoint"

// planFailpoints visits a place where the name of a failpoint is evaluated:
//
//	failpoint.Inject("slow-commit", func() { … })
//	failpoint.Inject(ijongo_failpoint(7, "slow-commit"), func() { … })
func (prog *adopter) planFailpoints(f *file) {
	for _, c := range f.callsOf(failpointPackage) {
		if !slices.Contains([]string{"Inject", "InjectContext", "InjectCall"}, c.fn.Name()) {
			continue
		}
		place := adoption{Annotation: ijon.Annotation{Verb: ijon.VerbPlace, From: ijon.FromFailpoint}, pos: prog.position(f, c)}
		name := c.stringArgument()
		if place.Name = f.constantString(name); place.Name == "" {
			place.leftOut = "its name is not a constant"
		}
		if id, ok := prog.adopt(f, place.unlessCgo(f)); ok {
			f.Insert(f.tok.Offset(name.Pos()), f.pkg.Use("failpoint")+"("+id+", ")
			f.InsertFirst(f.tok.Offset(name.End()), ")")
		}
	}
}

// unlessCgo leaves out a call in a file with cgo, whose typed syntax has other offsets.
func (a adoption) unlessCgo(f *file) adoption {
	if f.cgo != nil {
		a.leftOut = "the file uses cgo"
	}
	return a
}

// A call is one of a function of another package.
type call struct {
	*ast.CallExpr
	fn *types.Func
}

func (prog *program) position(f *file, n ast.Node) token.Position {
	return prog.Fset.PositionFor(n.Pos(), f.cgo != nil)
}

// callsOf returns the calls of the functions of a package.
func (f *file) callsOf(path string) (calls []call) {
	if f.pkg.Imports[path] == nil {
		return nil
	}
	for n := range ast.Preorder(f.typed()) {
		if c, ok := n.(*ast.CallExpr); ok {
			if fn := typeutil.StaticCallee(f.pkg.TypesInfo, c); fn != nil && fn.Pkg().Path() == path && fn.Signature().Recv() == nil {
				calls = append(calls, call{c, fn})
			}
		}
	}
	return calls
}

// stringArgument returns the argument for the first parameter of type string, or nil.
func (c call) stringArgument() ast.Expr {
	params := c.fn.Signature().Params()
	for i := range min(params.Len(), len(c.Args)) {
		if types.Identical(params.At(i).Type(), types.Typ[types.String]) {
			return c.Args[i]
		}
	}
	return nil
}

// constantString returns the value of e if that is a constant string, and else "".
func (f *file) constantString(e ast.Expr) string {
	if v := f.pkg.TypesInfo.Types[e].Value; v != nil && v.Kind() == constant.String {
		return constant.StringVal(v)
	}
	return ""
}

// typed returns the syntax that was type-checked.
func (f *file) typed() *ast.File { return cmp.Or(f.cgo, f.ast) }
