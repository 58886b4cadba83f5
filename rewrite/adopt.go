package rewrite

import (
	"cmp"
	"fmt"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// planAdopted makes annotations of what the code says to other tools. That was not written for
// us, so what cannot be used is listed with the reason, and is no fault.
func (prog *program) planAdopted() {
	for _, f := range filesOf(prog.pkgs) {
		prog.planGofail(f)
		prog.planFailpoints(f)
		prog.planSDK(f)
	}
	if prog.cfg.Hook || prog.cfg.TestFiles { // a harness may be a workload that was written for the SDK
		for _, f := range filesOf(prog.tests) {
			prog.planSDK(f)
		}
	}
}

// An adoption is a comment or call that is to become an annotation.
type adoption struct {
	probe.Annotation // Verb, Name, From and Clauses
	pos              token.Position
	leftOut          string // why it cannot
}

// adopt lists an adoption, and returns the ID of its annotation unless it is left out. Those of
// a package that have the same origin, verb and name are one. One without a verb has no ID.
func (prog *program) adopt(f *file, a adoption) (id string, ok bool) {
	a.Package, a.Key = f.pkg.PkgPath, fmt.Sprintf("%s:%s %s %s", f.pkg.PkgPath, a.From, a.Verb, a.Name)
	prog.couple(f.pkg)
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
	d := &Directive{Pos: a.pos, Verb: cmp.Or(string(a.Verb), "replace"), Name: a.Name, From: string(a.From), Status: Injected}
	prog.adopted = append(prog.adopted, d)
	if a.leftOut != "" {
		d.Status, d.Reason = Warned, a.leftOut
		return "", false
	}
	if a.Verb == "" {
		d.Status = InEffect
		return "", true
	}
	if !known {
		n = all.add(&annotation{Annotation: Annotation{Annotation: a.Annotation}, first: a.pos})
	}
	all.list[n].Pos = append(all.list[n].Pos, prog.At(a.pos))
	return f.pkg.Annotation(n), true
}

func (prog *program) planGofail(f *file) {
	for _, fp := range annot.Failpoints(prog.Fset, f.ast, f.Src) {
		place := probe.Annotation{Verb: probe.VerbPlace, Name: fp.Name, From: probe.FromGofail}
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
func (prog *program) planFailpoints(f *file) {
	for _, u := range f.usesOf(failpointPackage) {
		if !slices.Contains([]string{"Inject", "InjectContext", "InjectCall"}, u.fn.Name()) {
			continue
		}
		place := adoption{probe.Annotation{Verb: probe.VerbPlace, From: probe.FromFailpoint}, prog.position(f, u.node), u.unusable(f)}
		if place.leftOut == "" {
			if place.Name = gocode.ConstantString(f.pkg.TypesInfo, u.stringArgument()); place.Name == "" {
				place.leftOut = "its name is not a constant"
			}
		}
		if id, ok := prog.adopt(f, place); ok {
			name := u.stringArgument()
			f.wrap(name.Pos(), name.End(), f.pkg.Use("failpoint")+"("+id+", ")
		}
	}
}
