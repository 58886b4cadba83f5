package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// markSkipped finds the files that the configuration leaves out. A pattern
// that leaves out nothing is an error, as an anchor without a place is.
func (prog *program) markSkipped() error {
	for _, pattern := range prog.cfg.Skip {
		match, err := prog.matcher(pattern)
		if err != nil {
			return err
		}
		found := false
		for _, p := range prog.skippable() {
			for _, f := range p.edited() {
				if match(f) {
					p.part.Skips = ordered.Add(p.part.Skips, pattern)
					f.skipped = "skipped by -skip " + pattern
				}
			}
			found = found || slices.Contains(p.part.Skips, pattern)
		}
		if !found {
			return fmt.Errorf("-skip %s: no such package or file is instrumented (write an import path, which may end in /..., or a file such as *.pb.go)", pattern)
		}
	}
	prog.omit()
	return nil
}

// omit marks what the skip lines of sidecars leave out. That one of them leaves out nothing
// is said later, with the faults of other lines.
func (prog *program) omit() {
	for _, sp := range prog.sidecarPackages() {
		if p := prog.packageByPath(sp.Path); p != nil {
			for _, o := range sp.Skips {
				p.omit(o)
			}
		}
	}
}

func (p *pkg) omit(o *annot.Omission) {
	files, fn := p.named(o)
	for _, f := range files {
		if fn == nil {
			f.skipped = fmt.Sprintf("skipped by %s:%d", filepath.Base(o.Pos.Filename), o.Pos.Line)
			continue
		}
		f.omitted = append(f.omitted, &annot.Region{From: f.tok.Offset(fn.Pos()), To: f.tok.Offset(fn.End()), Verb: annot.Skip, Func: fn, Pos: o.Pos})
	}
}

// named returns the files that a skip line names, or the function and its file.
func (p *pkg) named(o *annot.Omission) (files []*file, fn *ast.FuncDecl) {
	if !strings.HasSuffix(o.Name, ".go") {
		if f, fn := p.function(o.Name); fn != nil {
			return []*file{f}, fn
		}
		return nil, nil
	}
	for _, f := range p.edited() {
		if ok, _ := path.Match(o.Name, filepath.Base(f.name)); ok { // the pattern has been checked
			files = append(files, f)
		}
	}
	return files, nil
}

// skippable are the packages with files that could be left out.
func (prog *program) skippable() []*pkg {
	if prog.cfg.TestFiles || prog.cfg.Sites {
		return slices.Concat(prog.pkgs, prog.sited, prog.tests)
	}
	return prog.pkgs
}

// matcher reads a pattern: of files when it ends in .go, else of import paths.
func (prog *program) matcher(pattern string) (func(*file) bool, error) {
	if strings.HasSuffix(pattern, ".go") {
		if _, err := path.Match(pattern, ""); err != nil {
			return nil, fmt.Errorf("-skip %s: %w", pattern, err)
		}
		return func(f *file) bool { return prog.globMatches(pattern, f) }, nil
	}
	if pattern == "." || strings.HasPrefix(pattern, "./") || strings.HasPrefix(pattern, "../") {
		rel, err := filepath.Rel(prog.Main.Dir, filepath.Join(prog.cfg.Dir, pattern))
		if err != nil {
			return nil, fmt.Errorf("-skip %s: %w", pattern, err)
		}
		pattern = path.Join(prog.Main.Path, filepath.ToSlash(rel))
	}
	expr := strings.ReplaceAll(regexp.QuoteMeta(pattern), `\.\.\.`, `.*`)
	if head, ok := strings.CutSuffix(expr, `/.*`); ok {
		expr = head + `(/.*)?`
	}
	re, err := regexp.Compile("^" + expr + "$")
	if err != nil {
		return nil, fmt.Errorf("-skip %s: %w", pattern, err)
	}
	return func(f *file) bool { return re.MatchString(f.pkg.PkgPath) }, nil
}

// globMatches compares a file by its name, and a pattern with a slash by its
// name in the manifest or after the import path of its package.
func (prog *program) globMatches(glob string, f *file) bool {
	base := filepath.Base(f.name)
	names := []string{base}
	if strings.Contains(glob, "/") {
		names = []string{prog.Show(f.name), f.pkg.PkgPath + "/" + base}
		if m := f.pkg.mod; m.Built == "" { // in a workspace, also from the root of its own module
			names = append(names, strings.TrimPrefix(names[1], m.Path+"/"))
		}
	}
	for _, name := range names {
		if ok, _ := path.Match(strings.TrimPrefix(glob, "./"), name); ok { // the pattern has been checked
			return true
		}
	}
	return false
}

// leaveOut turns what a file says into warnings: why it has no effect.
func leaveOut(placed []*annot.Placed, errs annot.Errors, why string) annot.Errors {
	for _, e := range errs {
		e.Warning = true
	}
	for _, d := range placed {
		errs = append(errs, &annot.Error{Pos: d.Pos, Msg: why + ": the annotation is left out", Warning: true, Check: d.IsCheck()})
	}
	return errs
}

// leftOut warns of a line of a sidecar that is about a skipped file.
func (f *file) leftOut(pos token.Position) *annot.Error {
	return annot.WarningAt(pos, "", "%s is %s: the line is left out", filepath.Base(f.name), f.skipped)
}

// skipRegions notes the parts of a file that directives exclude.
func (prog *program) skipRegions(f *file, regions []*annot.Region) {
	f.regions = append(regions, f.omitted...)
	for _, r := range f.regions {
		skipped := Skipped{File: prog.Show(f.name), Reason: "ijon:" + string(r.Verb), Pos: prog.At(r.Pos)}
		switch {
		case r.Place == annot.InFile:
			f.skipped = describeRegion(r)
		case r.Func != nil:
			skipped.Func = annot.FuncName(r.Func)
		default:
			skipped.Func = "init" // a literal in a declaration
		}
		prog.skipped = append(prog.skipped, skipped)
	}
}

// describeRegion says why what is in a region has no effect.
func describeRegion(r *annot.Region) string {
	return fmt.Sprintf("ijon:%s at line %d", r.Verb, r.Pos.Line)
}
