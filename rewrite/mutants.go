package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// planMutants plans the mutants of the servers. It comes after all else that is inserted.
func (prog *program) planMutants() error {
	if !prog.cfg.Mutants {
		return nil
	}
	for _, p := range prog.servers() {
		for _, f := range prog.serverFiles(p) {
			if f.skipped == "" && f.cgo == nil && !ast.IsGenerated(f.ast) {
				prog.planMutantsOf(f)
			}
		}
	}
	if n := len(prog.mutants); n > probe.MaxMutants {
		return fmt.Errorf("%d mutants, more than %d (leave out packages with -skip)", n, probe.MaxMutants)
	}
	prog.mutantID = len(prog.annotations.list)
	for _, name := range []string{probe.MutantState, probe.MutantPlace} {
		a := new(annotation)
		a.Verb, a.Name, a.Key, a.Pos = probe.VerbCover, name, name, []string{"mutant:1:1"}
		a.Goal, a.Observe = probe.MutantGoal, true
		prog.annotations.add(a)
	}
	return nil
}

func (prog *program) planMutantsOf(f *file) {
	source := mutant.File{Src: f.Src, Tok: f.tok, AST: f.ast, Info: f.pkg.TypesInfo}
	taken := f.InExpressions()
	var enclosures []edit.Enclosure
	for _, d := range edge.Declarations(f.ast) {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Body == nil {
			continue
		}
		places := source.Places(fn)
		for i, m := range source.Describe(qualified(f.pkg.PkgPath, ""), prog.Show(f.name), fn, places) {
			p := places[i]
			if f.excluded(p.Node.Pos()) || prog.cfg.Before != nil && !f.hasChanged(p) || !f.hasRoom(p, taken) {
				continue
			}
			for _, e := range p.Edits {
				enclosures = append(enclosures, f.planEdit(e, len(prog.mutants)))
			}
			prog.mutants = append(prog.mutants, m)
		}
	}
	f.Enclose(enclosures)
}

// hasChanged reports whether a mutant is in code that has changed.
func (f *file) hasChanged(p mutant.Place) bool {
	overlaps := func(from, to token.Pos) bool {
		return slices.ContainsFunc(f.changed, func(n ast.Node) bool { return n.Pos() < to && from < n.End() })
	}
	return overlaps(p.From, p.To) || p.Handler != nil && overlaps(p.Handler.Pos(), p.Handler.End()) ||
		slices.ContainsFunc(p.Edits, func(e mutant.Edit) bool { return overlaps(e.Node.Pos(), e.Node.End()) })
}

// hasRoom reports whether the text of a mutant is sure to nest with what else is inserted. At the ends of an
// expression, other text may belong to a part of it as well as to something around it.
func (f *file) hasRoom(p mutant.Place, taken map[int]bool) bool {
	var ends []token.Pos
	switch n := p.Edits[0].Node.(type) {
	case *ast.BinaryExpr:
		ends = []token.Pos{n.Pos(), n.X.End(), n.Y.Pos(), n.End()}
	case ast.Expr:
		ends = []token.Pos{n.Pos(), n.End()}
	}
	return !slices.ContainsFunc(ends, func(pos token.Pos) bool { return taken[f.tok.Offset(pos)] })
}

var glueName = regexp.MustCompile(`@\w+`)

// planEdit replaces the operator of an edit, if it has one, and returns the text around its node.
func (f *file) planEdit(e mutant.Edit, number int) edit.Enclosure {
	spell := func(text string) string {
		text = strings.ReplaceAll(text, "#", f.pkg.Int("mutants", number))
		return glueName.ReplaceAllStringFunc(text, func(name string) string { return f.pkg.Use(name[1:]) })
	}
	if e.Operator != "" {
		x := e.Node.(*ast.BinaryExpr)
		at := f.tok.Offset(x.OpPos)
		f.Replace(at, at+len(x.Op.String()), spell(e.Operator))
	}
	return edit.Enclosure{From: f.tok.Offset(e.Node.Pos()), To: f.tok.Offset(e.Node.End()), Open: spell(e.Open), Close: spell(e.Close)}
}
