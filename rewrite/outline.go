package rewrite

import (
	"encoding/json"
	"go/ast"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/outline"
)

// putOutline adds the outline to the copy of a harness that has scenarios.
func (prog *program) putOutline() error {
	if !prog.cfg.Sites && !prog.cfg.Nodes {
		return nil
	}
	var all outline.Program
	byName := map[string]*outline.Function{}
	for _, p := range slices.Concat(prog.pkgs, prog.sited, prog.tests) {
		p.part.Outline = append(p.part.Outline, prog.outline(p)...)
		for _, f := range p.part.Outline {
			byName[f.Name] = new(*f) // the part stays without numbers
			all = append(all, byName[f.Name])
		}
	}
	// The counters of function literals match no name. They are not needed, because a literal can only run after
	// the function around it has run.
	for id, e := range prog.counters {
		if f := byName[qualified(e.Package, e.Func)]; f != nil {
			f.Counters = append(f.Counters, uint32(id))
		}
	}
	for _, s := range prog.sites {
		if f := byName[s.Func]; f != nil {
			f.Sites = append(f.Sites, s.After)
		}
	}
	data, err := json.Marshal(all)
	prog.copy.Put(outline.File, data)
	return err
}

// outline returns the functions of p that a harness may run, without their counters and sites.
func (prog *program) outline(p *pkg) (all outline.Program) {
	for _, f := range p.files {
		shown := prog.Show(f.name)
		for _, d := range f.ast.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || f.pkg.ForTest != "" && notInCluster.MatchString(fn.Name.Name) {
				continue
			}
			all = append(all, &outline.Function{
				Name:   qualified(f.pkg.PkgPath, annot.FuncName(fn)),
				InMain: f.ast.Name.Name == "main",
				File:   shown,
				First:  f.tok.PositionFor(fn.Pos(), false).Line,
				Last:   f.tok.PositionFor(fn.End(), false).Line,
				Calls:  f.callsIn(fn),
			})
		}
	}
	return all
}

func (f *file) callsIn(fn *ast.FuncDecl) (calls []outline.Call) {
	for call := range gocode.Nodes[*ast.CallExpr](fn) {
		if name := gocode.Name(call.Fun); name != "" {
			calls = append(calls, outline.Call{Name: name, Line: f.tok.PositionFor(call.Pos(), false).Line})
		}
	}
	return calls
}
