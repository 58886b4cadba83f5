package emit

import (
	"encoding/json"
	"go/ast"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/simulate"
)

// putOutline adds the outline to the copy of a harness that has scenarios.
func (em *Emitter) putOutline() error {
	if !em.Config.Sites && !em.Config.Nodes {
		return nil
	}
	var all outline.Program
	byName := map[string]*outline.Function{}
	for _, p := range slices.Concat(em.Pkgs, em.Sited, em.TestPkgs) {
		p.Part.Outline = append(p.Part.Outline, em.outline(p)...)
		for _, f := range p.Part.Outline {
			byName[f.Name] = new(*f) // the part stays without numbers
			all = append(all, byName[f.Name])
		}
	}
	// The counters of function literals match no name. They are not needed, because a literal can only run after
	// the function around it has run.
	for id, e := range em.Counter.Counters {
		if f := byName[load.Qualified(e.Package, e.Func)]; f != nil {
			f.Counters = append(f.Counters, uint32(id))
		}
	}
	for _, s := range em.Siter.Sites {
		if f := byName[s.Func]; f != nil {
			f.Sites = append(f.Sites, s.After)
		}
	}
	data, err := json.Marshal(all)
	em.Output.Put(outline.File, data)
	return err
}

// outline returns the functions of p that a harness may run, without their counters and sites.
func (em *Emitter) outline(p *load.Package) (all outline.Program) {
	for _, f := range p.Files {
		shown := em.Show(f.Name)
		for _, d := range f.AST.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || f.Pkg.ForTest != "" && simulate.NotInCluster.MatchString(fn.Name.Name) {
				continue
			}
			all = append(all, &outline.Function{
				Name:   load.Qualified(f.Pkg.PkgPath, annot.FuncName(fn)),
				InMain: f.AST.Name.Name == "main",
				File:   shown,
				First:  f.Tok.PositionFor(fn.Pos(), false).Line,
				Last:   f.Tok.PositionFor(fn.End(), false).Line,
				Calls:  callsIn(f, fn),
			})
		}
	}
	return all
}

func callsIn(f *load.File, fn *ast.FuncDecl) (calls []outline.Call) {
	for call := range gocode.Nodes[*ast.CallExpr](fn) {
		if name := gocode.Name(call.Fun); name != "" {
			calls = append(calls, outline.Call{Name: name, Line: f.Tok.PositionFor(call.Pos(), false).Line})
		}
	}
	return calls
}
