package annotate

import (
	"cmp"
	"fmt"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An Adopter makes annotations of what the code says to other tools.
type Adopter struct {
	*load.Code
	Registry *Registry

	adopted []*Directive
}

// PlanAdopted makes annotations of what the code says to other tools. That was not written for
// us, so what cannot be used is listed with the reason, and is no fault.
func (ad *Adopter) PlanAdopted() {
	for _, f := range load.FilesOf(ad.Pkgs) {
		ad.planGofail(f)
		ad.planFailpoints(f)
		ad.planSDK(f)
	}
	if ad.Config.Hook || ad.Config.TestFiles { // a harness may be a workload that was written for the SDK
		for _, f := range load.FilesOf(ad.TestPkgs) {
			ad.planSDK(f)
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
func (ad *Adopter) adopt(f *load.File, a adoption) (id string, ok bool) {
	a.Package, a.Key = f.Pkg.PkgPath, fmt.Sprintf("%s:%s %s %s", f.Pkg.PkgPath, a.From, a.Verb, a.Name)
	ad.Couple(f.Pkg)
	all := ad.Registry.Annotations
	n, known := all.ids[a.Key]
	switch r := f.RegionAt(a.pos.Offset); {
	case f.Skipped != "":
		a.leftOut = f.Skipped
	case r != nil:
		a.leftOut = load.DescribeRegion(r)
	case !known && len(all.List) == maxAnnotations:
		a.leftOut = fmt.Sprintf("more than %d annotations", maxAnnotations)
	}
	d := &Directive{Pos: a.pos, Verb: cmp.Or(string(a.Verb), "replace"), Name: a.Name, From: string(a.From), Status: Injected}
	ad.adopted = append(ad.adopted, d)
	if a.leftOut != "" {
		d.Status, d.Reason = Warned, a.leftOut
		return "", false
	}
	if a.Verb == "" {
		d.Status = InEffect
		return "", true
	}
	if !known {
		n = all.Add(&Annotation{Annotation: manifest.Annotation{Annotation: a.Annotation}, first: a.pos})
	}
	all.List[n].Pos = append(all.List[n].Pos, ad.At(a.pos))
	return f.Pkg.Annotation(n), true
}

func (ad *Adopter) planGofail(f *load.File) {
	for _, fp := range annot.Failpoints(ad.Fset, f.AST, f.Src) {
		place := probe.Annotation{Verb: probe.VerbPlace, Name: fp.Name, From: probe.FromGofail}
		if id, ok := ad.adopt(f, adoption{place, fp.Pos, fp.LeftOut}); ok {
			f.Insert(fp.Offset, f.Pkg.Use("place")+"("+id+"); ")
		}
	}
}

const failpointPackage = "github.com/pingcap/failpoint"

// planFailpoints visits a place where the name of a failpoint is evaluated:
//
//	failpoint.Inject("slow-commit", func() { … })
//	failpoint.Inject(ijongo_failpoint(7, "slow-commit"), func() { … })
func (ad *Adopter) planFailpoints(f *load.File) {
	for _, u := range usesOf(f, failpointPackage) {
		if !slices.Contains([]string{"Inject", "InjectContext", "InjectCall"}, u.fn.Name()) {
			continue
		}
		place := adoption{probe.Annotation{Verb: probe.VerbPlace, From: probe.FromFailpoint}, ad.Position(f, u.node), u.unusable(f)}
		if place.leftOut == "" {
			if place.Name = gocode.ConstantString(f.Pkg.TypesInfo, u.stringArgument()); place.Name == "" {
				place.leftOut = "its name is not a constant"
			}
		}
		if id, ok := ad.adopt(f, place); ok {
			name := u.stringArgument()
			wrapUse(f, name.Pos(), name.End(), f.Pkg.Use("failpoint")+"("+id+", ")
		}
	}
}
