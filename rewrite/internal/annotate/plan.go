package annotate

import (
	"encoding/json"
	"go/ast"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/count"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// An Annotator finds the directives of files and sidecars, and hands each to the pass for its kind.
type Annotator struct {
	*load.Code
	Counter  *count.Counter
	Registry *Registry
	Replacer *Replacer
	Stager   *Stager
	Watcher  *Watcher

	forbidding []*ast.TypeSpec // the types whose own group has a clause never
}

// PlanPackage plans the counters and the annotations in the files of an instrumented package.
func (an *Annotator) PlanPackage(p *load.Package) (errs annot.Errors, err error) {
	if p.IsRestored {
		an.Counter.RestoreCounters(p)
		an.Skipped = append(an.Skipped, p.Part.Skipped...)
		return nil, nil
	}
	earlier := len(an.Skipped)
	for _, f := range p.Files {
		errs = append(errs, an.PlanFile(f)...)
	}
	faults, err := an.planForeign(p)
	p.Part.Skipped = an.Skipped[earlier:]
	return append(errs, faults...), err
}

// PlanFile plans counters and annotations of a file.
func (an *Annotator) PlanFile(f *load.File) annot.Errors {
	placed, errs := annot.ParseFile(an.Fset, f.AST, f.Src)
	an.Registry.parsed = append(an.Registry.parsed, parsed{f.AST, f.Src})
	if slices.ContainsFunc(placed, func(d *annot.Placed) bool { return !d.Verb.Control() }) {
		an.Couple(f.Pkg)
	}
	if f.Skipped != "" {
		an.Skip(f.Name, f.Skipped)
		for _, d := range placed {
			an.Registry.Groups.LeaveOut(f.Pkg.Package, d.Directive)
		}
		return load.LeaveOut(placed, errs, f.Skipped)
	}
	regions, faults := annot.Regions(an.Fset, f.AST, placed)
	errs = append(errs, faults...)
	an.SkipRegions(f, regions)
	if f.Pkg.ForTest == "" || an.Config.TestFiles {
		an.Counter.PlanCounters(f)
	}
	typed, err := an.typedPlaces(f, placed)
	if err != nil {
		return append(errs, err)
	}
	contexts := an.contexts(f, placed)
	for i, d := range placed {
		switch r := f.RegionAt(d.Offset); {
		case d.Verb.Control():
		case r != nil:
			an.Registry.Groups.LeaveOut(f.Pkg.Package, d.Directive)
			errs = append(errs, load.LeaveOut(placed[i:i+1], nil, load.DescribeRegion(r))...)
		case d.Suspicion != nil:
			an.Stager.noteSuspicion(f, d, typed[i])
		case d.Verb != annot.Group && !d.IsMember():
			errs = append(errs, an.planPlaced(f, d, typed[i], contexts.level(d))...)
		}
	}
	errs = append(errs, an.collect(f, placed, typed)...)
	contexts.plan()
	return errs
}

// typedPlaces are the places in the syntax that was type-checked, which for a
// file with cgo is another one: cgo keeps comments where they were.
func (an *Annotator) typedPlaces(f *load.File, placed []*annot.Placed) ([]*annot.Placed, *annot.Error) {
	if f.Cgo == nil || len(placed) == 0 {
		return placed, nil
	}
	typed, _ := annot.ParseFile(an.Fset, f.Cgo, an.Src[an.Fset.File(f.Cgo.FileStart).Name()])
	if len(typed) != len(placed) {
		return nil, annot.ErrorAt(placed[0].Pos, "", "cgo's translation of this file lost an annotation")
	}
	return typed, nil
}

// planPlaced plans an inline directive. Level is that of a ctx.
func (an *Annotator) planPlaced(f *load.File, d, typed *annot.Placed, level int) annot.Errors {
	if d.Watch != nil {
		return an.Watcher.planWatch(watchedByComment(f, d.Watch), d.Directive)
	}
	stmt, errs := an.Registry.statement(f, spotOf(f, d, typed), d.Directive, level, d.Place == annot.Exit)
	switch {
	case stmt == "":
	case d.Place == annot.Exit:
		f.Defer(d.Offset, stmt)
	default:
		f.Insert(d.Offset, d.Insertion(stmt))
	}
	return errs
}

// RestoreAnnotations ends a plan whose coupled packages are restored, and which therefore has no annotations yet.
func (an *Annotator) RestoreAnnotations() error {
	var stored load.StoredAnnotations
	err := json.Unmarshal(an.Restored.Coupled.Annotations, &stored)
	for _, a := range stored.List {
		an.Registry.Annotations.Add(&Annotation{Annotation: a})
	}
	an.Registry.restoredGroups, an.Stager.Suspicions.Compiled, an.Faults = stored.Groups, stored.Suspicions, an.Restored.Coupled.Faults
	return err
}

// PlanTestFiles plans the annotations of test files. It skips a file without annotations, so that an ordinary test
// does not change the manifest. The manifest's hash decides whether stored coverage belongs to the same program.
func (an *Annotator) PlanTestFiles() (errs annot.Errors) {
	for _, f := range load.FilesOf(an.TestPkgs) {
		placed, faults := annot.ParseFile(an.Fset, f.AST, f.Src)
		isAnnotated := len(placed) > 0 || len(faults) > 0
		if an.Config.TestFiles || isAnnotated {
			errs = append(errs, an.PlanFile(f)...)
		}
	}
	return errs
}
