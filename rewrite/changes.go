package rewrite

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// maxOperands bounds the cases of a place: with 6 there are at most 64.
const maxOperands = 6

// mostWithChanges bounds the annotations that guide to changed code, so that those of sidecars still have room.
const mostWithChanges = maxAnnotations - 1000

// A changedFile is a file with what has changed in it, or with a function at which the search is aimed.
type changedFile struct {
	*file
	*change.File
	isAim bool
}

// planChanges plans the probes of all changed blocks, and then distinguishes the cases that matter there, as if the
// user had written
//
//	//ijon:set r.lead == None, r.checkQuorum ; goal changed
//	//ijon:sometimes (r.checkQuorum && r.lead != None) != (r.checkQuorum) ; goal changed
//
// The second one says that old and new code differ, if the old condition only reads. A harness of nodes gets
// a namedPlace instead of the first.
func (prog *program) planChanges() error {
	all := prog.findChanges()
	for _, name := range prog.cfg.Aims {
		if aim, err := prog.findAim(name); err == nil {
			all = append(all, aim)
		} else if !prog.cfg.Lenient {
			return err
		}
	}
	blocks := newBlockPlan(prog)
	if !prog.cfg.Mutants {
		if err := blocks.plan(all); err != nil {
			return err
		}
	}
	for _, f := range all {
		for _, c := range f.Changes {
			switch {
			case f.skipped != "" || f.cgo != nil || len(prog.annotations.list) >= mostWithChanges:
			case f.isAim:
				prog.planChange(f.file, c, "")
			default:
				prog.planChange(f.file, c, prog.nameOfChange(f.file, c))
			}
		}
	}
	return blocks.planLimits()
}

// touches reports whether a change is in what a package compiles or embeds. The set may be nil.
func touches(set *change.Set, p *packages.Package) bool { return set.Touches(p.Dir, p.EmbedPatterns) }

// usersOfChange returns the paths of the packages that may use a changed declaration. It leaves out the modules in the module
// cache that have no such declaration themselves, because they would take long to build.
func usersOfChange(set *change.Set, loaded []*packages.Package) map[string]bool {
	modules := map[string]bool{}
	users := dependents(loaded, func(p *packages.Package) bool {
		declares := isInstrumentable(p) && set.ReachesImporters(p.Dir, p.EmbedPatterns)
		if declares {
			modules[p.Module.Path] = true
		}
		return declares
	})
	for p := range packages.Postorder(loaded) {
		if p.Module != nil && golist.InCache(p.Module) && !modules[p.Module.Path] {
			delete(users, p.PkgPath)
		}
	}
	return users
}

// saysHowToTest reports whether a file is a test, or sets up a harness. Its changes need no run. The code of a node, which
// imports package nodes only for its Env, is no such file.
func (f *file) saysHowToTest() bool {
	if isTestFile(f.name) || !f.isOfHarness() {
		return isTestFile(f.name)
	}
	setsUp := func(spec *ast.ImportSpec) bool {
		path := gocode.ImportPath(spec)
		return path == "testing" || isForHarnesses(spec) && path != module.Runtime+"/nodes"
	}
	namesCluster := func(e *ast.SelectorExpr) bool { return e.Sel.Name == "Cluster" }
	return slices.ContainsFunc(f.ast.Imports, setsUp) || slices.ContainsFunc(slices.Collect(gocode.Nodes[*ast.SelectorExpr](f.ast)), namesCluster)
}

// findChanges compares the linked files with the base, apart from those of the harness.
func (prog *program) findChanges() (all []changedFile) {
	set := prog.cfg.Before
	if set == nil {
		return nil
	}
	linked := ordered.Filter(prog.pkgs, func(p *pkg) bool { return prog.links(p.PkgPath) })
	for _, p := range linked {
		if set.HasLostNames(p.Dir) {
			prog.couple(prog.pkgs...)
		} else if touches(set, p.Package.Package) {
			prog.couple(p)
		}
	}
	isTyped := func(p *pkg) bool { return !p.isRestored } // the plan is made again if it needs one of the others
	comparison := set.Compare(loadedOf(ordered.Filter(slices.Concat(prog.pkgs, prog.tests), isTyped)))
	uncovered := map[*ast.FuncDecl]bool{}
	for _, p := range ordered.Filter(linked, isTyped) {
		for _, f := range p.files {
			if !f.saysHowToTest() {
				all = append(all, changedFile{f, comparison.Find(f.changeSource()), false})
			}
		}
		// Calls of a removed method may now reach that of an embedded field, which then counts as new.
		for _, m := range comparison.RemovedMethods(p.Package.Package) {
			switch f, fn := prog.promoted(p, m); {
			case fn != nil && !uncovered[fn] && !f.saysHowToTest():
				uncovered[fn] = true
				all = append(all, changedFile{f, change.All(prog.Fset, fn, f.Src), false})
			case fn == nil && m.Matters:
				all = append(all, changedFile{p.files[0], &change.File{Declarations: []change.Declaration{m.Declaration()}}, false})
			}
		}
	}
	return all
}

// promoted returns the declaration of the method that a type of p has from an embedded field. It returns nil unless
// that is in an instrumented package.
func (prog *program) promoted(p *pkg, m change.Method) (*file, *ast.FuncDecl) {
	obj, path, _ := types.LookupFieldOrMethod(m.Type.Type(), true, p.Types, m.Name)
	method, ok := obj.(*types.Func)
	if isPromoted := ok && len(path) > 1 && method.Pkg() != nil; !isPromoted {
		return nil, nil
	}
	home := prog.packageByPath(method.Pkg().Path())
	if home == nil {
		return nil, nil
	}
	prog.couple(home)
	for _, f := range home.files {
		if fn := gocode.Declaration([]*ast.File{f.ast}, home.TypesInfo, method.Origin()); fn != nil {
			return f, fn
		}
	}
	return nil, nil
}

// findAim returns a function as a change, or an error if the program does not have it.
func (prog *program) findAim(name string) (aim changedFile, err error) {
	path, function, _ := annot.SplitFunc(name)
	p := prog.packageByPath(path)
	if p == nil {
		return aim, fmt.Errorf("there is no package %s (write its import path)", path)
	}
	if !prog.links(path) {
		return aim, errors.New(prog.notImported(token.Position{}, "package "+path).Text())
	}
	prog.couple(p)
	f, fn := p.function(function)
	switch {
	case p.isRestored: // the plan will be made again
		return changedFile{File: new(change.File)}, nil
	case fn == nil:
		return aim, errors.New(p.stale(token.Position{}, function).Text())
	case len(fn.Body.List) == 0 || f.skipped != "" || f.cgo != nil || f.excluded(fn.Pos()):
		return aim, fmt.Errorf("%s is empty or not instrumented", name)
	}
	return changedFile{f, change.All(prog.Fset, fn, f.Src), true}, nil
}

// A function is named by its package, and as annot.FuncName has it.
type function struct{ pkg, name string }

// changedCounters lists the counters of the functions that have a change, and of the literals in them.
func (prog *program) changedCounters() (list []int) {
	for id, e := range prog.counters {
		name := e.Func
		for literal := true; literal; {
			name, literal = strings.CutSuffix(name, ".func")
		}
		if prog.changed[function{e.Package, name}] {
			list = append(list, id)
		}
	}
	return list
}

// planChange plans one place. The name is that of its state in a cluster; without one, it is numbered.
func (prog *program) planChange(f *file, c change.Change, name string) {
	if f.excluded(c.Before) {
		return
	}
	if prog.cfg.Mutants { // an annotation around a condition would leave no room for them
		f.changed = append(f.changed, c.Node)
		return
	}
	prog.changed[function{f.pkg.PkgPath, c.Func}] = true
	at := f.spot(c.Func, c.In, c.Before)
	if c.Condition {
		at.Pos = c.Node.Pos()
	}
	d := &annot.Directive{Pos: prog.Fset.PositionFor(c.Node.Pos(), false), Verb: annot.Set, Goal: probe.ChangeGoal}
	if prog.cfg.Nodes {
		prog.planChangedPlaces(f, c)
		d.Observe = true // no scenario may wait for the difference, which only this build knows
		f.precede(c.Node, prog.differs(f, at, c, d))
		return
	}
	for _, text := range c.Operands {
		if e := prog.situation(at, text); e != nil && len(d.Args) < maxOperands {
			d.Args = append(d.Args, *e)
		}
	}
	if len(d.Args) == 0 {
		d.Verb, d.Name = annot.Cover, fmt.Sprintf("change in %s, line %d", c.Func, d.Pos.Line)
	}
	if _, planned := prog.annotations.ids[stateKey(f.pkg.PkgPath, name)]; planned && name != "" {
		return // a scenario would count its visits twice
	}
	stmt, errs := prog.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return // what is generated is no fault of the user's
	}
	if name != "" {
		prog.annotations.nameLast(name)
	}
	if !c.Condition {
		f.Insert(f.tok.Offset(c.Before), stmt+"; ")
		return
	}
	if differs := prog.differs(f, at, c, d); differs != "" {
		stmt += "; " + differs
	}
	f.precede(c.Node, stmt)
}

// precede lets statements, if there are any, run before each evaluation of a condition.
func (f *file) precede(condition ast.Node, stmts string) {
	if stmts != "" {
		f.enclose(condition, f.asZero(stmts)+" == 0 && (", ")")
	}
}

// asZero returns an expression that runs statements. A comparison with it is no constant, and has any boolean type.
func (f *file) asZero(stmts string) string {
	return "func() " + f.pkg.Use("int") + " { " + stmts + "; return 0 }()"
}

func (f *file) enclose(n ast.Node, before, after string) {
	f.Insert(f.tok.Offset(n.Pos()), before)
	f.Insert(f.tok.Offset(n.End()), after)
}

// differs is the statement that notes that the old condition says something else.
func (prog *program) differs(f *file, at expr.Spot, c change.Change, like *annot.Directive) string {
	if c.Was == "" {
		return ""
	}
	e := prog.reads(at, "("+c.Was+") != ("+types.ExprString(c.Node.(ast.Expr))+")")
	if e == nil {
		return ""
	}
	d := &annot.Directive{Pos: like.Pos, Verb: annot.Sometimes, Name: revision.Difference + c.Func, Args: []annot.Expr{*e}, Clauses: like.Clauses}
	stmt, errs := prog.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return ""
	}
	return stmt
}

// situation is an expression that has few values and distinguishes cases of another one:
// itself if it is a boolean. It is nil if no such expression exists.
func (prog *program) situation(at expr.Spot, text string) *annot.Expr {
	e := prog.reads(at, text)
	if e == nil {
		return nil
	}
	b := expr.Builder{Program: prog.Program, Spot: at}
	x := b.Operand(e)
	switch {
	case x.Value != nil || x.IsNil || x.Kind.Number():
		return nil
	case x.Kind == expr.Bool:
		return e
	case x.Kind == expr.String || gocode.Is[*types.Slice](x.Type) || gocode.Is[*types.Map](x.Type):
		// A state that is saved and loaded may have an empty one for nil.
		return prog.reads(at, "len("+text+") == 0")
	}
	return prog.reads(at, text+" == nil")
}

// reads is an expression if it has a meaning there, and only reads.
func (prog *program) reads(at expr.Spot, text string) *annot.Expr {
	e, err := annot.NewExpr(text, prog.Fset.PositionFor(at.Pos, false))
	if err != nil {
		return nil
	}
	for _, word := range gocode.Tokens([]byte(text)) {
		if word == "<-" { // it would take a value that the program is to get
			return nil
		}
	}
	b := expr.Builder{Program: prog.Program, Spot: at}
	if b.Operand(e); len(b.Errors) > 0 {
		return nil
	}
	return e
}
