package annotate

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/suspicion"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/spell"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds the annotations and functions that the stages of suspicions name.

// qualifies reports whether the text before a dot means a package: its name, or the end of its import path.
func qualifies(qualifier string, p *packages.Package) bool {
	return qualifier == "" || qualifier == p.Name || strings.HasSuffix("/"+p.PkgPath, "/"+qualifier)
}

// IsStage reports whether some stage may name the annotation of a directive.
func (at origin) IsStage(d *annot.Directive) bool {
	meansPackage := func(qualifier string) bool { return qualifies(qualifier, at.pkg.Package.Package) }
	return d.Verb.IsPlace() && slices.ContainsFunc(at.qualifiers[d.Name], meansPackage)
}

// named returns the annotations that the user has written with a name.
func (l *annotations) named() []*Annotation {
	return ordered.Filter(l.List, func(a *Annotation) bool { return a.isNamed && len(a.Pos) != 0 && !wire.IsGuessed(a.Pos[0]) })
}

// placeNames returns what a stage can name.
func (l *annotations) placeNames() (names []string) {
	for _, a := range l.named() {
		if annot.Verb(a.Verb).IsPlace() {
			names = append(names, a.Name)
		}
	}
	return append(names, worldEvents()...)
}

func worldEvents() (names []string) {
	for _, p := range suspicion.World {
		names = append(names, p.Name)
	}
	return names
}

// placeOf returns the place that a stage names. It returns neither a place nor an error if only one package is known.
func (sg *Stager) placeOf(s *stated, stage *annot.Stage) (*suspicion.Place, annot.Errors) {
	found := sg.Suspicions.candidates(s, stage)
	event := slices.Index(worldEvents(), stage.Name)
	isEvent := event >= 0 && (stage.Package == "" || stage.Package == suspicion.WorldPackage)
	switch {
	case isEvent && (len(found) == 0 || !annot.Verb(found[0].Verb).IsPlace()):
		if !stage.Forbidden && sg.lacksWorld() { // a suspicion in a library may be meant for another harness
			return nil, annot.Errors{{Pos: stage.Pos, Warning: true, Check: s.IsCheck() && s.ofHarness(), Hint: "write a cover where the harness does that",
				Msg: fmt.Sprintf("only nodes and clusters have the event %s, so the seq %s is left out", stage.Name, s.Name)}}
		}
		return &suspicion.World[event], nil
	case len(found) == 0 && sg.Alone:
		return nil, nil
	case len(found) == 0:
		return nil, annot.Errors{sg.missingPlace(s, stage)}
	case !annot.Verb(found[0].Verb).IsPlace():
		return nil, annot.Errors{annot.ErrorAt(stage.Pos, "write a cover beside it, and name that",
			"%s cannot be a stage: it is %s at %s", stage.Name, found[0].Expr, found[0].first)}
	case isEvent || len(found) > 1:
		return nil, annot.Errors{annot.ErrorAt(stage.Pos, "write "+strings.Join(spellings(found, isEvent), " or "),
			"%s names several places", stage.Name)}
	}
	a := found[0]
	return &suspicion.Place{ID: probe.ID(a.id), Name: a.Name, Values: a.values, Package: a.pkg.Types}, nil
}

// lacksWorld reports whether this is the build of a harness that has no events of the world.
func (sg *Stager) lacksWorld() bool {
	return !sg.Links(module.Runtime+"/nodes") && !sg.Links(module.Runtime+"/cluster")
}

// candidates returns the annotations that a stage may mean. As in Go, a name of the file's own package hides others.
func (all *suspicions) candidates(s *stated, stage *annot.Stage) []*Annotation {
	found := ordered.Filter(all.places[stage.Name], func(a *Annotation) bool { return qualifies(stage.Package, a.pkg.Package.Package) })
	prefer := func(is func(*Annotation) bool) {
		if slices.ContainsFunc(found, is) {
			found = slices.DeleteFunc(found, func(a *Annotation) bool { return !is(a) })
		}
	}
	prefer(func(a *Annotation) bool { return annot.Verb(a.Verb).IsPlace() })
	prefer(func(a *Annotation) bool { return s.scope != nil && a.Package == s.pkg.PkgPath })
	prefer(func(a *Annotation) bool { return !gocode.IsTestFile(a.first.Filename) || inOneFolder(a.first, s.Pos) })
	return found
}

// spellings returns a name for each of several places of one name.
func spellings(found []*Annotation, isEvent bool) (names []string) {
	for _, a := range found {
		qualifier := a.pkg.Name
		isShared := func(b *Annotation) bool { return b != a && qualifies(qualifier, b.pkg.Package.Package) }
		if qualifier == suspicion.WorldPackage || slices.ContainsFunc(found, isShared) {
			qualifier = strconv.Quote(a.Package)
		}
		names = append(names, qualifier+"."+a.Name)
	}
	if isEvent {
		names = append(names, suspicion.WorldPackage+"."+found[0].Name)
	}
	return names
}

// missingPlace returns the fault of a stage that names nothing in this build.
func (sg *Stager) missingPlace(s *stated, stage *annot.Stage) *annot.Error {
	isSame := func(old *annot.Stage) bool { return old.Name == stage.Name && old.Package == stage.Package }
	if !slices.ContainsFunc(sg.Suspicions.missingPlaces, isSame) {
		sg.Suspicions.missingPlaces = append(sg.Suspicions.missingPlaces, stage)
	}
	names := sg.Registry.Annotations.placeNames()
	switch elsewhere := sg.Beyond.WithAny(isPlaceOf(stage)); {
	case stage.Package != "" && slices.Contains(names, stage.Name) && len(elsewhere) == 0:
		return annot.ErrorAt(stage.Pos, "write "+stage.Name+" alone",
			"no package %s has an annotation %s", stage.Package, stage.Name)
	case sg.Suspicions.written[stage.Name]:
		return &annot.Error{Pos: stage.Pos, Warning: true, Check: s.IsCheck(),
			Msg: fmt.Sprintf("the annotation %s has no effect, so the seq %s is left out", stage.Name, s.Name)}
	case len(elsewhere) > 0:
		// A suspicion in a library may be meant for the tests of another package.
		return &annot.Error{Pos: stage.Pos, Warning: !s.ofHarness(), Check: s.IsCheck(),
			Hint: "import that package, or move the seq to the tests that do",
			Msg:  fmt.Sprintf("%s is in %s, which this build lacks, so the seq %s is left out", stage.Name, elsewhere[0], s.Name)}
	}
	return annot.ErrorAt(stage.Pos, spell.Hint(stage.Name, names)+"write cover "+stage.Name+" where it happens; the events are "+strings.Join(worldEvents(), ", "),
		"no annotation is named %s", stage.Name)
}

// A declaration is a function with its file.
type declaration struct {
	file *load.File
	*ast.FuncDecl
}

// plainName drops the parentheses and the star of a method, which say nothing about which one is meant.
var plainName = strings.NewReplacer("(", "", "*", "", ")", "", " ", "").Replace

// namesFunction reports whether FUNC or pkg.FUNC means a function of a package.
func namesFunction(name string, p *packages.Package, fn *ast.FuncDecl) bool {
	name, own := plainName(name), plainName(annot.FuncName(fn))
	return name == own || name == p.Name+"."+own || name == path.Base(p.PkgPath)+"."+own
}

// follow returns the number of the function in a call of inside, and lets the function report its calls.
func (sg *Stager) follow(name string, pos token.Position) (int, annot.Errors) {
	if number, isKnown := sg.Suspicions.functions[name]; isKnown {
		return number, nil
	}
	var found []declaration
	var all, qualified []string
	sg.Couple(slices.Concat(sg.Pkgs, sg.TestPkgs)...)
	for _, f := range load.FilesOf(slices.Concat(sg.Pkgs, sg.TestPkgs)) {
		for _, fn := range gocode.Funcs(f.AST) {
			if namesFunction(name, f.Pkg.Package.Package, fn) {
				found, qualified = append(found, declaration{f, fn}), append(qualified, f.Pkg.Name+"."+annot.FuncName(fn))
			}
			all = append(all, annot.FuncName(fn))
		}
	}
	switch {
	case len(found) == 0 && sg.Alone:
		return 0, nil
	case len(found) == 0:
		sg.Suspicions.missingFunctions = ordered.Add(sg.Suspicions.missingFunctions, name)
		return 0, annot.Errors{annot.ErrorAt(pos, similarFunction(name, all)+"write F or (*T).M, and for a dependency pkg.F or pkg.(*T).M",
			"no instrumented package has a function %s", name)}
	case len(found) > 1:
		return 0, annot.Errors{annot.ErrorAt(pos, "write "+strings.Join(qualified, " or "), "%s names several functions", name)}
	}
	f, entry := found[0].file, found[0].file.Tok.Offset(found[0].Body.Lbrace)+1
	if f.Skipped != "" || f.RegionAt(entry) != nil {
		return 0, annot.Errors{annot.ErrorAt(pos, "include it, or name its caller", "%s is excluded from instrumentation", name)}
	}
	number := slices.Index(sg.Suspicions.followed, found[0])
	if number < 0 {
		number, sg.Suspicions.followed = len(sg.Suspicions.followed), append(sg.Suspicions.followed, found[0])
		// It comes first, so that the annotations at the function's entry and exit are inside.
		f.InsertFirst(entry, fmt.Sprintf("%s(%s); defer %s(%[2]s); ", f.Pkg.Use("enter"), f.Pkg.Int("function", number), f.Pkg.Use("leave")))
	}
	sg.Suspicions.functions[name] = number
	return number, nil
}

// similarFunction returns "did you mean FUNC? " for a function whose last word reads much the same, or "".
func similarFunction(name string, functions []string) string {
	lastWord := func(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }
	words := ordered.Map(functions, lastWord)
	if i := slices.Index(words, spell.Nearest(lastWord(name), words)); i >= 0 {
		return "did you mean " + functions[i] + "? "
	}
	return ""
}

// isPlaceOf returns a test for the directives that a stage may name.
func isPlaceOf(stage *annot.Stage) func(*packages.Package, *annot.Placed) bool {
	return func(p *packages.Package, d *annot.Placed) bool {
		return d.Name == stage.Name && d.Verb.IsPlace() && qualifies(stage.Package, p)
	}
}

// areIn reports whether a package has one of the missing places or functions.
func (s *suspicions) areIn(p *packages.Package) bool {
	for _, stage := range s.missingPlaces {
		if load.AnyDirective(p, p.GoFiles, isPlaceOf(stage)) {
			return true
		}
	}
	for _, name := range s.missingFunctions {
		mayHave := p.Module.Main || strings.HasPrefix(name, p.Name+".") // a common name would match in many dependencies
		declares := func(filename string) bool {
			tree := load.DeclarationsIn(filename)
			return tree != nil && slices.ContainsFunc(gocode.Funcs(tree), func(fn *ast.FuncDecl) bool { return namesFunction(name, p, fn) })
		}
		if mayHave && slices.ContainsFunc(p.GoFiles, declares) {
			return true
		}
	}
	return false
}
