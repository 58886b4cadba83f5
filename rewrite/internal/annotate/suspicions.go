package annotate

import (
	"cmp"
	"context"
	"fmt"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/suspicion"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Stager resolves the stages of suspicions.
type Stager struct {
	*load.Code
	Registry *Registry

	Suspicions suspicions
}

// suspicions are the seqs of places of a program. They are compiled when all annotations have their IDs.
type suspicions struct {
	stated   []*stated
	Compiled []probe.Suspicion
	written  map[string]bool // the names of all annotations, also of those that are left out or in error
	followed []declaration   // the functions that conditions ask about, by number

	// These keep the cost of a stage the same, however many there are.
	places    map[string][]*Annotation // the named annotations, by name
	functions map[string]int           // the numbers of the followed functions, by how a condition writes them

	// What the planned packages lack; see [beyond.withMissingStages].
	missingPlaces    []*annot.Stage
	missingFunctions []string
}

// A stated is a suspicion where it is written.
type stated struct {
	*annot.Directive
	pkg   *load.Package // nil in a sidecar without a package line
	scope *types.Scope  // nil in a sidecar
}

// ofHarness reports whether only the tests of one directory have the suspicion.
func (s *stated) ofHarness() bool { return s.scope == nil || gocode.IsTestFile(s.Pos.Filename) }

// ForeseeStages notes the stages of all suspicions before any annotation is planned, because an annotation that is a
// stage gets another text.
func (sg *Stager) ForeseeStages() {
	var all []*annot.Directive
	for _, f := range load.FilesOf(slices.Concat(sg.Pkgs, sg.TestPkgs)) {
		placed, _ := annot.ParseFile(sg.Fset, f.AST, f.Src) // planFile reports the faults
		for _, d := range placed {
			all = append(all, d.Directive)
		}
	}
	for _, s := range sg.Sidecars {
		all = append(all, s.Directives()...)
	}
	sg.Suspicions.written = map[string]bool{}
	for _, d := range all {
		if d.Suspicion != nil {
			for _, stage := range d.Suspicion.Stages {
				qualifiers := sg.Registry.Annotations.qualifiers
				qualifiers[stage.Name] = ordered.Add(qualifiers[stage.Name], stage.Package)
			}
		} else if d.Verb.IsPlace() {
			sg.Suspicions.written[d.Name] = true
		}
	}
}

// noteSuspicion notes one of a Go file.
func (sg *Stager) noteSuspicion(f *load.File, d, typed *annot.Placed) {
	scope := f.Pkg.TypesInfo.Scopes[f.Typed()]
	scope = cmp.Or(scope.Innermost(f.Typed().FileStart+token.Pos(typed.Offset)), scope)
	sg.Suspicions.stated = append(sg.Suspicions.stated, &stated{d.Directive, f.Pkg, scope})
}

// PlanSuspicions compiles all suspicions, or stops when the context ends.
func (sg *Stager) PlanSuspicions(ctx context.Context) (errs annot.Errors) {
	all := sg.Suspicions.stated
	if len(all) > probe.MaxSuspicions {
		return annot.Errors{annot.SurplusSuspicion(all[probe.MaxSuspicions].Pos)}
	}
	sg.Suspicions.places, sg.Suspicions.functions = map[string][]*Annotation{}, map[string]int{}
	for _, a := range sg.Registry.Annotations.named() {
		sg.Suspicions.places[a.Name] = append(sg.Suspicions.places[a.Name], a)
	}
	namesakes := map[string][]*stated{}
	for _, s := range all {
		if ctx.Err() != nil {
			break
		}
		faults := load.ErrorsOf(sg.checkUnique(s, namesakes[s.Name]))
		namesakes[s.Name] = append(namesakes[s.Name], s)
		if len(faults) == 0 {
			faults = sg.planSuspicion(s)
		}
		errs = append(errs, faults...)
	}
	return errs
}

// checkUnique reports a suspicion that has the name of an earlier one, unless no test binary has both.
func (sg *Stager) checkUnique(s *stated, namesakes []*stated) *annot.Error {
	for _, old := range namesakes {
		areApart := !sg.Config.Harness && s.ofHarness() && old.ofHarness() && !inOneFolder(s.Pos, old.Pos)
		if !areApart {
			return annot.ErrorAt(s.NamePos, "use another name; goal TAG joins several",
				"there is a seq %s already, at %s", s.Name, old.Pos)
		}
	}
	return nil
}

func inOneFolder(a, b token.Position) bool {
	return filepath.Dir(a.Filename) == filepath.Dir(b.Filename)
}

func (sg *Stager) planSuspicion(s *stated) (errs annot.Errors) {
	compiled := probe.Suspicion{Package: sg.Main.Path, Never: s.Suspicion.Never}
	in := suspicion.Context{Scope: s.scope, Function: sg.follow}
	if s.pkg != nil {
		compiled.Package, in.Package = s.pkg.PkgPath, s.pkg.Types
	}
	compiled.ItemSpec = probe.ItemSpec{Name: s.Name, Key: compiled.Package + ":seq " + s.Name, Expr: s.Rest(), Pos: sg.At(s.Pos), Clauses: s.Clauses}
	compiled.Goal = cmp.Or(s.Goal, s.Name)
	for i := range s.Suspicion.Stages {
		place, faults := sg.placeOf(s, &s.Suspicion.Stages[i])
		if errs = append(errs, faults...); place != nil {
			in.Places = append(in.Places, *place)
		}
	}
	if len(in.Places) < len(s.Suspicion.Stages) {
		return errs
	}
	in.Record = func(stage *annot.Stage, number int, kind probe.NumKind) (probe.ID, annot.Errors) {
		errs := load.ErrorsOf(sg.Registry.Annotations.room(s.Directive))
		return probe.ID(sg.Registry.Annotations.Add(sg.recordOf(&compiled, stage, number, kind))), errs
	}
	if compiled.Stages, errs = suspicion.Compile(s.Suspicion, in); len(errs) == 0 {
		sg.Suspicions.Compiled = append(sg.Suspicions.Compiled, compiled)
		sg.Registry.Annotations.injected[s.Pos] = true
	}
	return errs
}

// recordOf returns the annotation that keeps the best value of the max or min of a stage.
func (sg *Stager) recordOf(s *probe.Suspicion, stage *annot.Stage, number int, kind probe.NumKind) *Annotation {
	a := &Annotation{first: stage.Score.Pos}
	a.Verb, a.Kind, a.Package = probe.Verb(stage.Extreme), kind, s.Package
	a.Name, a.Key = fmt.Sprintf("%s.%d", s.Name, number), fmt.Sprintf("%s.%d", s.Key, number)
	a.Expr, a.Pos = fmt.Sprintf("%s %s", stage.Extreme, stage.Score.Text), []string{sg.At(stage.Score.Pos)}
	a.Clauses = probe.Clauses{Goal: s.Goal, Observe: s.Observe}
	return a
}
