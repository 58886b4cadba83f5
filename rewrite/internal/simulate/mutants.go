package simulate

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Planter puts bugs into the servers, each behind a switch.
type Planter struct {
	*load.Code
	Aimer    *annotate.Aimer
	Registry *annotate.Registry

	Mutants  []mutant.Mutant
	MutantID int // of the first annotation that they report to
}

// PlanMutants plans the mutants of the servers. It comes after all else that is inserted.
func (pl *Planter) PlanMutants() error {
	if !pl.Config.Mutants {
		return nil
	}
	for _, p := range pl.Servers() {
		for _, f := range pl.ServerFiles(p) {
			if f.Skipped == "" && f.Cgo == nil && !ast.IsGenerated(f.AST) {
				pl.planMutantsOf(f)
			}
		}
	}
	if n := len(pl.Mutants); n > probe.MaxMutants {
		return fmt.Errorf("%d mutants, more than %d (leave out packages with -skip)", n, probe.MaxMutants)
	}
	pl.MutantID = len(pl.Registry.Annotations.List)
	for _, name := range []string{probe.MutantState, probe.MutantPlace} {
		a := new(annotate.Annotation)
		a.Verb, a.Name, a.Key, a.Pos = probe.VerbCover, name, name, []string{"mutant:1:1"}
		a.Goal, a.Observe = probe.MutantGoal, true
		pl.Registry.Annotations.Add(a)
	}
	return nil
}

func (pl *Planter) planMutantsOf(f *load.File) {
	source := mutant.File{Src: f.Src, Tok: f.Tok, AST: f.AST, Info: f.Pkg.TypesInfo}
	taken := f.InExpressions()
	var enclosures []edit.Enclosure
	for _, d := range edge.Declarations(f.AST) {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Body == nil {
			continue
		}
		places := source.Places(fn)
		for i, m := range source.Describe(load.Qualified(f.Pkg.PkgPath, ""), pl.Show(f.Name), fn, places) {
			p := places[i]
			if f.Excluded(p.Node.Pos()) || pl.Config.Before != nil && !pl.hasChanged(f, p) || !hasRoom(f, p, taken) {
				continue
			}
			for _, e := range p.Edits {
				enclosures = append(enclosures, planEdit(f, e, len(pl.Mutants)))
			}
			pl.Mutants = append(pl.Mutants, m)
		}
	}
	f.Enclose(enclosures)
}

// hasChanged reports whether a mutant is in code that has changed.
func (pl *Planter) hasChanged(f *load.File, p mutant.Place) bool {
	overlaps := func(from, to token.Pos) bool {
		return slices.ContainsFunc(pl.Aimer.Nodes[f], func(n ast.Node) bool { return n.Pos() < to && from < n.End() })
	}
	return overlaps(p.From, p.To) || p.Handler != nil && overlaps(p.Handler.Pos(), p.Handler.End()) ||
		slices.ContainsFunc(p.Edits, func(e mutant.Edit) bool { return overlaps(e.Node.Pos(), e.Node.End()) })
}

// hasRoom reports whether the text of a mutant is sure to nest with what else is inserted. At the ends of an
// expression, other text may belong to a part of it as well as to something around it.
func hasRoom(f *load.File, p mutant.Place, taken map[int]bool) bool {
	var ends []token.Pos
	switch n := p.Edits[0].Node.(type) {
	case *ast.BinaryExpr:
		ends = []token.Pos{n.Pos(), n.X.End(), n.Y.Pos(), n.End()}
	case ast.Expr:
		ends = []token.Pos{n.Pos(), n.End()}
	}
	return !slices.ContainsFunc(ends, func(pos token.Pos) bool { return taken[f.Tok.Offset(pos)] })
}

var glueName = regexp.MustCompile(`@\w+`)

// planEdit replaces the operator of an edit, if it has one, and returns the text around its node.
func planEdit(f *load.File, e mutant.Edit, number int) edit.Enclosure {
	spell := func(text string) string {
		text = strings.ReplaceAll(text, "#", f.Pkg.Int("mutants", number))
		return glueName.ReplaceAllStringFunc(text, func(name string) string { return f.Pkg.Use(name[1:]) })
	}
	if e.Operator != "" {
		x := e.Node.(*ast.BinaryExpr)
		at := f.Tok.Offset(x.OpPos)
		f.Replace(at, at+len(x.Op.String()), spell(e.Operator))
	}
	return edit.Enclosure{From: f.Tok.Offset(e.Node.Pos()), To: f.Tok.Offset(e.Node.End()), Open: spell(e.Open), Close: spell(e.Close)}
}
