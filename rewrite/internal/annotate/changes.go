package annotate

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/count"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An Aimer annotates the code that has changed, or at which a search is aimed.
type Aimer struct {
	*load.Code
	counter  *count.Counter
	registry *Registry

	changed map[function]bool
	Nodes   map[*load.File][]ast.Node // with Config.Mutants, what Config.Before lacks
}

// maxOperands bounds the cases of a place: with 6 there are at most 64.
const maxOperands = 6

// mostWithChanges bounds the annotations that guide to changed code, so that those of sidecars still have room.
const mostWithChanges = maxAnnotations - 1000

// A changedFile is a file with what has changed in it, or with a function at which the search is aimed.
type changedFile struct {
	*load.File
	diff  *change.File
	isAim bool
}

// PlanChanges plans the probes of all changed blocks, and then distinguishes the cases that matter there, as if the
// user had written
//
//	//ijon:set r.lead == None, r.checkQuorum ; goal changed
//	//ijon:sometimes (r.checkQuorum && r.lead != None) != (r.checkQuorum) ; goal changed
//
// The second one says that old and new code differ, if the old condition only reads. A harness of nodes gets
// a namedPlace instead of the first.
func (am *Aimer) PlanChanges() error {
	all := am.findChanges()
	for _, name := range am.Config.Aims {
		if aim, err := am.findAim(name); err == nil {
			all = append(all, aim)
		} else if !am.Config.Lenient {
			return err
		}
	}
	blocks := newBlockPlan(am)
	if !am.Config.Mutants {
		if err := blocks.plan(all); err != nil {
			return err
		}
	}
	for _, f := range all {
		for _, c := range f.diff.Changes {
			switch {
			case f.Skipped != "" || f.Cgo != nil || len(am.registry.Annotations.List) >= mostWithChanges:
			case f.isAim:
				am.planChange(f.File, c, "")
			default:
				am.planChange(f.File, c, am.nameOfChange(f.File, c))
			}
		}
	}
	return blocks.planLimits()
}

// saysHowToTest reports whether a file is a test, or sets up a harness. Its changes need no run. The code of a node, which
// imports package nodes only for its Env, is no such file.
func saysHowToTest(f *load.File) bool {
	if gocode.IsTestFile(f.Name) || !f.IsOfHarness() {
		return gocode.IsTestFile(f.Name)
	}
	setsUp := func(spec *ast.ImportSpec) bool {
		path := gocode.ImportPath(spec)
		return path == "testing" || load.IsForHarnesses(spec) && path != module.Runtime+"/nodes"
	}
	namesCluster := func(e *ast.SelectorExpr) bool { return e.Sel.Name == "Cluster" }
	return slices.ContainsFunc(f.AST.Imports, setsUp) || slices.ContainsFunc(slices.Collect(gocode.Nodes[*ast.SelectorExpr](f.AST)), namesCluster)
}

// findChanges compares the linked files with the base, apart from those of the harness.
func (am *Aimer) findChanges() (all []changedFile) {
	set := am.Config.Before
	if set == nil {
		return nil
	}
	linked := ordered.Filter(am.Pkgs, func(p *load.Package) bool { return am.Links(p.PkgPath) })
	for _, p := range linked {
		if set.HasLostNames(p.Dir) {
			am.Couple(am.Pkgs...)
		} else if load.Touches(set, p.Package.Package) {
			am.Couple(p)
		}
	}
	isTyped := func(p *load.Package) bool { return !p.IsRestored } // the plan is made again if it needs one of the others
	comparison := set.Compare(load.LoadedOf(ordered.Filter(slices.Concat(am.Pkgs, am.TestPkgs), isTyped)))
	uncovered := map[*ast.FuncDecl]bool{}
	for _, p := range ordered.Filter(linked, isTyped) {
		for _, f := range p.Files {
			if !saysHowToTest(f) {
				all = append(all, changedFile{f, comparison.Find(changeSource(f)), false})
			}
		}
		// Calls of a removed method may now reach that of an embedded field, which then counts as new.
		for _, m := range comparison.RemovedMethods(p.Package.Package) {
			switch f, fn := am.promoted(p, m); {
			case fn != nil && !uncovered[fn] && !saysHowToTest(f):
				uncovered[fn] = true
				all = append(all, changedFile{f, change.All(am.Fset, fn, f.Src), false})
			case fn == nil && m.Matters:
				all = append(all, changedFile{p.Files[0], &change.File{Declarations: []change.Declaration{m.Declaration()}}, false})
			}
		}
	}
	return all
}

// promoted returns the declaration of the method that a type of p has from an embedded field. It returns nil unless
// that is in an instrumented package.
func (am *Aimer) promoted(p *load.Package, m change.Method) (*load.File, *ast.FuncDecl) {
	obj, path, _ := types.LookupFieldOrMethod(m.Type.Type(), true, p.Types, m.Name)
	method, ok := obj.(*types.Func)
	if isPromoted := ok && len(path) > 1 && method.Pkg() != nil; !isPromoted {
		return nil, nil
	}
	home := am.PackageByPath(method.Pkg().Path())
	if home == nil {
		return nil, nil
	}
	am.Couple(home)
	for _, f := range home.Files {
		if fn := gocode.Declaration([]*ast.File{f.AST}, home.TypesInfo, method.Origin()); fn != nil {
			return f, fn
		}
	}
	return nil, nil
}

// findAim returns a function as a change, or an error if the program does not have it.
func (am *Aimer) findAim(name string) (aim changedFile, err error) {
	path, function, _ := annot.SplitFunc(name)
	p := am.PackageByPath(path)
	if p == nil {
		return aim, fmt.Errorf("there is no package %s (write its import path)", path)
	}
	if !am.Links(path) {
		return aim, errors.New(am.NotImported(token.Position{}, "package "+path).Text())
	}
	am.Couple(p)
	f, fn := p.Function(function)
	switch {
	case p.IsRestored: // the plan will be made again
		return changedFile{diff: new(change.File)}, nil
	case fn == nil:
		return aim, errors.New(p.Stale(token.Position{}, function).Text())
	case len(fn.Body.List) == 0 || f.Skipped != "" || f.Cgo != nil || f.Excluded(fn.Pos()):
		return aim, fmt.Errorf("%s is empty or not instrumented", name)
	}
	return changedFile{f, change.All(am.Fset, fn, f.Src), true}, nil
}

// A function is named by its package, and as annot.FuncName has it.
type function struct{ pkg, name string }

// ChangedCounters lists the counters of the functions that have a change, and of the literals in them.
func (am *Aimer) ChangedCounters() (list []int) {
	for id, e := range am.counter.Counters {
		name := e.Func
		for literal := true; literal; {
			name, literal = strings.CutSuffix(name, ".func")
		}
		if am.changed[function{e.Package, name}] {
			list = append(list, id)
		}
	}
	return list
}

// planChange plans one place. The name is that of its state in a cluster; without one, it is numbered.
func (am *Aimer) planChange(f *load.File, c change.Change, name string) {
	if f.Excluded(c.Before) {
		return
	}
	if am.Config.Mutants { // an annotation around a condition would leave no room for them
		am.Nodes[f] = append(am.Nodes[f], c.Node)
		return
	}
	am.changed[function{f.Pkg.PkgPath, c.Func}] = true
	at := f.Spot(c.Func, c.In, c.Before)
	if c.Condition {
		at.Pos = c.Node.Pos()
	}
	d := &annot.Directive{Pos: am.Fset.PositionFor(c.Node.Pos(), false), Verb: annot.Set, Goal: probe.ChangeGoal}
	if am.Config.Nodes {
		am.planChangedPlaces(f, c)
		d.Observe = true // no scenario may wait for the difference, which only this build knows
		f.Precede(c.Node, am.differs(f, at, c, d))
		return
	}
	for _, text := range c.Operands {
		if e := am.situation(at, text); e != nil && len(d.Args) < maxOperands {
			d.Args = append(d.Args, *e)
		}
	}
	if len(d.Args) == 0 {
		d.Verb, d.Name = annot.Cover, fmt.Sprintf("change in %s, line %d", c.Func, d.Pos.Line)
	}
	if _, planned := am.registry.Annotations.ids[StateKey(f.Pkg.PkgPath, name)]; planned && name != "" {
		return // a scenario would count its visits twice
	}
	stmt, errs := am.registry.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return // what is generated is no fault of the user's
	}
	if name != "" {
		am.registry.Annotations.nameLast(name)
	}
	if !c.Condition {
		f.Insert(f.Tok.Offset(c.Before), stmt+"; ")
		return
	}
	if differs := am.differs(f, at, c, d); differs != "" {
		stmt += "; " + differs
	}
	f.Precede(c.Node, stmt)
}

// differs is the statement that notes that the old condition says something else.
func (am *Aimer) differs(f *load.File, at expr.Spot, c change.Change, like *annot.Directive) string {
	if c.Was == "" {
		return ""
	}
	e := am.reads(at, "("+c.Was+") != ("+types.ExprString(c.Node.(ast.Expr))+")")
	if e == nil {
		return ""
	}
	d := &annot.Directive{Pos: like.Pos, Verb: annot.Sometimes, Name: revision.Difference + c.Func, Args: []annot.Expr{*e}, Clauses: like.Clauses}
	stmt, errs := am.registry.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return ""
	}
	return stmt
}

// situation is an expression that has few values and distinguishes cases of another one:
// itself if it is a boolean. It is nil if no such expression exists.
func (am *Aimer) situation(at expr.Spot, text string) *annot.Expr {
	e := am.reads(at, text)
	if e == nil {
		return nil
	}
	b := expr.Builder{Program: am.Program, Spot: at}
	x := b.Operand(e)
	switch {
	case x.Value != nil || x.IsNil || x.Kind.Number():
		return nil
	case x.Kind == expr.Bool:
		return e
	case x.Kind == expr.String || gocode.Is[*types.Slice](x.Type) || gocode.Is[*types.Map](x.Type):
		// A state that is saved and loaded may have an empty one for nil.
		return am.reads(at, "len("+text+") == 0")
	}
	return am.reads(at, text+" == nil")
}

// reads is an expression if it has a meaning there, and only reads.
func (am *Aimer) reads(at expr.Spot, text string) *annot.Expr {
	e, err := annot.NewExpr(text, am.Fset.PositionFor(at.Pos, false))
	if err != nil {
		return nil
	}
	for _, word := range gocode.Tokens([]byte(text)) {
		if word == "<-" { // it would take a value that the program is to get
			return nil
		}
	}
	b := expr.Builder{Program: am.Program, Spot: at}
	if b.Operand(e); len(b.Errors) > 0 {
		return nil
	}
	return e
}

func NewAimer(ct *count.Counter, rg *Registry) *Aimer {
	return &Aimer{rg.Code, ct, rg, map[function]bool{}, map[*load.File][]ast.Node{}}
}
