package rewrite

import (
	"slices"

	"github.com/ijongo/ijongo/annot"
)

// planPackage plans the counters and the annotations in the files of an instrumented package.
func (prog *program) planPackage(p *pkg) (errs annot.Errors, err error) {
	if p.isRestored {
		prog.restoreCounters(p)
		prog.skipped = append(prog.skipped, p.part.Skipped...)
		return nil, nil
	}
	earlier := len(prog.skipped)
	for _, f := range p.files {
		errs = append(errs, prog.planFile(f)...)
	}
	faults, err := prog.planForeign(p)
	p.part.Skipped = prog.skipped[earlier:]
	return append(errs, faults...), err
}

// planFile plans counters and annotations of a file.
func (prog *program) planFile(f *file) annot.Errors {
	placed, errs := annot.ParseFile(prog.Fset, f.ast, f.Src)
	prog.parsed = append(prog.parsed, parsed{f.ast, f.Src})
	if slices.ContainsFunc(placed, func(d *annot.Placed) bool { return !d.Verb.Control() }) {
		prog.couple(f.pkg)
	}
	if f.skipped != "" {
		prog.skip(f.name, f.skipped)
		for _, d := range placed {
			prog.groups.LeaveOut(f.pkg.Package, d.Directive)
		}
		return leaveOut(placed, errs, f.skipped)
	}
	regions, faults := annot.Regions(prog.Fset, f.ast, placed)
	errs = append(errs, faults...)
	prog.skipRegions(f, regions)
	if f.pkg.ForTest == "" || prog.cfg.TestFiles {
		prog.planCounters(f)
	}
	typed, err := prog.typedPlaces(f, placed)
	if err != nil {
		return append(errs, err)
	}
	contexts := prog.contexts(f, placed)
	for i, d := range placed {
		switch r := f.regionAt(d.Offset); {
		case d.Verb.Control():
		case r != nil:
			prog.groups.LeaveOut(f.pkg.Package, d.Directive)
			errs = append(errs, leaveOut(placed[i:i+1], nil, describeRegion(r))...)
		case d.Suspicion != nil:
			prog.noteSuspicion(f, d, typed[i])
		case d.Verb != annot.Group && !d.IsMember():
			errs = append(errs, prog.planPlaced(f, d, typed[i], contexts.level(d))...)
		}
	}
	errs = append(errs, prog.collect(f, placed, typed)...)
	contexts.plan()
	return errs
}

// typedPlaces are the places in the syntax that was type-checked, which for a
// file with cgo is another one: cgo keeps comments where they were.
func (prog *program) typedPlaces(f *file, placed []*annot.Placed) ([]*annot.Placed, *annot.Error) {
	if f.cgo == nil || len(placed) == 0 {
		return placed, nil
	}
	typed, _ := annot.ParseFile(prog.Fset, f.cgo, prog.src[prog.Fset.File(f.cgo.FileStart).Name()])
	if len(typed) != len(placed) {
		return nil, annot.ErrorAt(placed[0].Pos, "", "cgo's translation of this file lost an annotation")
	}
	return typed, nil
}

// planPlaced plans an inline directive. Level is that of a ctx.
func (prog *program) planPlaced(f *file, d, typed *annot.Placed, level int) annot.Errors {
	if d.Watch != nil {
		return prog.planWatch(f.watchedField(d.Watch), d.Directive)
	}
	stmt, errs := prog.statement(f, f.spotOf(d, typed), d.Directive, level, d.Place == annot.Exit)
	switch {
	case stmt == "":
	case d.Place == annot.Exit:
		f.Defer(d.Offset, stmt)
	default:
		f.Insert(d.Offset, d.Insertion(stmt))
	}
	return errs
}
