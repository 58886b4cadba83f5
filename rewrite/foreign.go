package rewrite

import (
	"bytes"
	"go/token"
	"os"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/module"
)

// planForeign deals with the files in the directory of p that are not
// fully instrumented: those that this build excludes get counters, and a
// directive in one of them, or in a test file that is left out, is reported.
func (prog *program) planForeign(p *pkg) (annot.Errors, error) {
	var errs annot.Errors
	for _, f := range p.foreign {
		errs = append(errs, prog.planUntyped(f)...)
	}
	excluded := goFiles(p.IgnoredFiles)
	tests, err := module.Sources(p.Folder, "_test.go")
	if err != nil {
		return nil, err
	}
	tests = slices.DeleteFunc(tests, prog.isPlannedTest)
	for _, name := range tests {
		if !prog.loadedTestsOf(p) { // the file belongs to another test binary
			placed, _ := directivesIn(name)
			for _, d := range placed {
				prog.groups.LeaveOut(p.Package, d.Directive)
			}
			continue
		}
		why := testsAreNot
		if slices.Contains(excluded, name) {
			why = notInBuild
		}
		faults, err := prog.leftOut(name, why)
		if err != nil {
			return nil, err
		}
		errs = append(errs, faults...)
	}
	return errs, nil
}

// mentionsUs reports whether a file may have directives, or what is meant as one.
func mentionsUs(src []byte) bool { return bytes.Contains(bytes.ToLower(src), []byte("ijon")) }

// leftOut warns of every directive of a file, and of what only looks like one.
func (prog *program) leftOut(name, why string) (annot.Errors, error) {
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	if !mentionsUs(src) {
		return nil, nil
	}
	f, err := prog.parse(prog.Fset, name, src)
	if f == nil || err != nil {
		return annot.Errors{annot.WarningAt(parsePosition(name), "", "%s, and does not parse: what it annotates is left out", why)}, nil
	}
	placed, errs := annot.ParseFile(prog.Fset, f, src)
	prog.parsed = append(prog.parsed, parsed{f, src})
	return prog.leaveOutExcluded(name, f, placed, errs, why), nil
}

// isPlannedTest reports whether a file is a test file of this build that is
// instrumented as well.
func (prog *program) isPlannedTest(name string) bool {
	return slices.ContainsFunc(filesOf(prog.tests), func(f *file) bool { return f.name == name })
}

// planUntyped plans the counters of a file that this build excludes. Its
// annotations cannot be checked, and are left out.
func (prog *program) planUntyped(f *file) annot.Errors {
	if f.ast == nil {
		prog.skip(f.name, f.skipped)
		if !mentionsUs(f.Src) {
			return nil
		}
		return annot.Errors{annot.WarningAt(token.Position{Filename: f.name}, "", "%s: what it annotates is left out", f.skipped)}
	}
	placed, errs := annot.ParseFile(prog.Fset, f.ast, f.Src)
	prog.parsed = append(prog.parsed, parsed{f.ast, f.Src})
	why := notInBuild
	if f.skipped == "" {
		regions, faults := annot.Regions(prog.Fset, f.ast, placed)
		errs = append(errs, faults...)
		prog.skipRegions(f, regions)
		if !prog.cfg.Hook && !prog.cfg.Tests { // such a copy is built here only, and would never reach them
			prog.planCounters(f)
		}
	} else {
		why = f.skipped
		prog.skip(f.name, why)
	}
	guidance := slices.DeleteFunc(placed, func(d *annot.Placed) bool { return d.Verb.Control() })
	return prog.leaveOutExcluded(f.name, f.ast, guidance, errs, why)
}
