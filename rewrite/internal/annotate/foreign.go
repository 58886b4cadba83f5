package annotate

import (
	"go/token"
	"os"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// planForeign deals with the files in the directory of p that are not
// fully instrumented: those that this build excludes get counters, and a
// directive in one of them, or in a test file that is left out, is reported.
func (an *Annotator) planForeign(p *load.Package) (annot.Errors, error) {
	var errs annot.Errors
	for _, f := range p.Foreign {
		errs = append(errs, an.planUntyped(f)...)
	}
	excluded := load.GoFiles(p.IgnoredFiles)
	tests, err := module.Sources(p.Folder, "_test.go")
	if err != nil {
		return nil, err
	}
	tests = slices.DeleteFunc(tests, an.isPlannedTest)
	for _, name := range tests {
		if !an.LoadedTestsOf(p) { // the file belongs to another test binary
			placed, _ := load.DirectivesIn(name)
			for _, d := range placed {
				an.Registry.Groups.LeaveOut(p.Package, d.Directive)
			}
			continue
		}
		why := load.TestsAreNot
		if slices.Contains(excluded, name) {
			why = load.NotInBuild
		}
		faults, err := an.LeftOut(name, why)
		if err != nil {
			return nil, err
		}
		errs = append(errs, faults...)
	}
	return errs, nil
}

// LeftOut warns of every directive of a file, and of what only looks like one.
func (an *Annotator) LeftOut(name, why string) (annot.Errors, error) {
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	if !load.MentionsUs(src) {
		return nil, nil
	}
	f, err := an.Parse(an.Fset, name, src)
	if f == nil || err != nil {
		return annot.Errors{annot.WarningAt(typecheck.ParsePosition(name), "", "%s, and does not parse: what it annotates is left out", why)}, nil
	}
	placed, errs := annot.ParseFile(an.Fset, f, src)
	an.Registry.parsed = append(an.Registry.parsed, parsed{f, src})
	return an.LeaveOutExcluded(name, f, placed, errs, why), nil
}

// isPlannedTest reports whether a file is a test file of this build that is
// instrumented as well.
func (an *Annotator) isPlannedTest(name string) bool {
	return slices.ContainsFunc(load.FilesOf(an.TestPkgs), func(f *load.File) bool { return f.Name == name })
}

// planUntyped plans the counters of a file that this build excludes. Its
// annotations cannot be checked, and are left out.
func (an *Annotator) planUntyped(f *load.File) annot.Errors {
	if f.AST == nil {
		an.Skip(f.Name, f.Skipped)
		if !load.MentionsUs(f.Src) {
			return nil
		}
		return annot.Errors{annot.WarningAt(token.Position{Filename: f.Name}, "", "%s: what it annotates is left out", f.Skipped)}
	}
	placed, errs := annot.ParseFile(an.Fset, f.AST, f.Src)
	an.Registry.parsed = append(an.Registry.parsed, parsed{f.AST, f.Src})
	why := load.NotInBuild
	if f.Skipped == "" {
		regions, faults := annot.Regions(an.Fset, f.AST, placed)
		errs = append(errs, faults...)
		an.SkipRegions(f, regions)
		if !an.Config.Hook && !an.Config.Tests { // such a copy is built here only, and would never reach them
			an.Counter.PlanCounters(f)
		}
	} else {
		why = f.Skipped
		an.Skip(f.Name, why)
	}
	guidance := slices.DeleteFunc(placed, func(d *annot.Placed) bool { return d.Verb.Control() })
	return an.LeaveOutExcluded(f.Name, f.AST, guidance, errs, why)
}
