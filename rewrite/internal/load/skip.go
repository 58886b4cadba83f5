package load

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
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// markSkipped finds the files that the configuration leaves out. A pattern
// that leaves out nothing is an error, as an anchor without a place is.
func (ld *loader) markSkipped() error {
	for _, pattern := range ld.Config.Skip {
		match, err := ld.matcher(pattern)
		if err != nil {
			return err
		}
		found := false
		for _, p := range ld.skippable() {
			for _, f := range p.Edited() {
				if match(f) {
					p.Part.Skips = ordered.Add(p.Part.Skips, pattern)
					f.Skipped = "skipped by -skip " + pattern
				}
			}
			found = found || slices.Contains(p.Part.Skips, pattern)
		}
		if !found {
			return fmt.Errorf("-skip %s: no such package or file is instrumented (write an import path, which may end in /..., or a file such as *.pb.go)", pattern)
		}
	}
	ld.omit()
	return nil
}

// omit marks what the skip lines of sidecars leave out. That one of them leaves out nothing
// is said later, with the faults of other lines.
func (ld *loader) omit() {
	for _, sp := range ld.sidecarPackages() {
		if p := ld.PackageByPath(sp.Path); p != nil {
			for _, o := range sp.Skips {
				p.omit(o)
			}
		}
	}
}

func (p *Package) omit(o *annot.Omission) {
	files, fn := p.Named(o)
	for _, f := range files {
		if fn == nil {
			f.Skipped = fmt.Sprintf("skipped by %s:%d", filepath.Base(o.Pos.Filename), o.Pos.Line)
			continue
		}
		f.omitted = append(f.omitted, &annot.Region{From: f.Tok.Offset(fn.Pos()), To: f.Tok.Offset(fn.End()), Verb: annot.Skip, Func: fn, Pos: o.Pos})
	}
}

// Named returns the files that a skip line names, or the function and its file.
func (p *Package) Named(o *annot.Omission) (files []*File, fn *ast.FuncDecl) {
	if !strings.HasSuffix(o.Name, ".go") {
		if f, fn := p.Function(o.Name); fn != nil {
			return []*File{f}, fn
		}
		return nil, nil
	}
	for _, f := range p.Edited() {
		if ok, _ := path.Match(o.Name, filepath.Base(f.Name)); ok { // the pattern has been checked
			files = append(files, f)
		}
	}
	return files, nil
}

// skippable are the packages with files that could be left out.
func (ld *loader) skippable() []*Package {
	if ld.Config.TestFiles || ld.Config.Sites {
		return slices.Concat(ld.Pkgs, ld.Sited, ld.TestPkgs)
	}
	return ld.Pkgs
}

// matcher reads a pattern: of files when it ends in .go, else of import paths.
func (ld *loader) matcher(pattern string) (func(*File) bool, error) {
	if strings.HasSuffix(pattern, ".go") {
		if _, err := path.Match(pattern, ""); err != nil {
			return nil, fmt.Errorf("-skip %s: %w", pattern, err)
		}
		return func(f *File) bool { return ld.globMatches(pattern, f) }, nil
	}
	if pattern == "." || strings.HasPrefix(pattern, "./") || strings.HasPrefix(pattern, "../") {
		rel, err := filepath.Rel(ld.Main.Dir, filepath.Join(ld.Config.Dir, pattern))
		if err != nil {
			return nil, fmt.Errorf("-skip %s: %w", pattern, err)
		}
		pattern = path.Join(ld.Main.Path, filepath.ToSlash(rel))
	}
	expr := strings.ReplaceAll(regexp.QuoteMeta(pattern), `\.\.\.`, `.*`)
	if head, ok := strings.CutSuffix(expr, `/.*`); ok {
		expr = head + `(/.*)?`
	}
	re, err := regexp.Compile("^" + expr + "$")
	if err != nil {
		return nil, fmt.Errorf("-skip %s: %w", pattern, err)
	}
	return func(f *File) bool { return re.MatchString(f.Pkg.PkgPath) }, nil
}

// globMatches compares a file by its name, and a pattern with a slash by its
// name in the manifest or after the import path of its package.
func (ld *loader) globMatches(glob string, f *File) bool {
	base := filepath.Base(f.Name)
	names := []string{base}
	if strings.Contains(glob, "/") {
		names = []string{ld.Show(f.Name), f.Pkg.PkgPath + "/" + base}
		if m := f.Pkg.Mod; m.Built == "" { // in a workspace, also from the root of its own module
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

// LeaveOut turns what a file says into warnings: why it has no effect.
func LeaveOut(placed []*annot.Placed, errs annot.Errors, why string) annot.Errors {
	for _, e := range errs {
		e.Warning = true
	}
	for _, d := range placed {
		errs = append(errs, &annot.Error{Pos: d.Pos, Msg: why + ": the annotation is left out", Warning: true, Check: d.IsCheck()})
	}
	return errs
}

// LeftOut warns of a line of a sidecar that is about a skipped file.
func (f *File) LeftOut(pos token.Position) *annot.Error {
	return annot.WarningAt(pos, "", "%s is %s: the line is left out", filepath.Base(f.Name), f.Skipped)
}

// SkipRegions notes the parts of a file that directives exclude.
func (prog *Code) SkipRegions(f *File, regions []*annot.Region) {
	f.regions = append(regions, f.omitted...)
	for _, r := range f.regions {
		skipped := manifest.Skipped{File: prog.Show(f.Name), Reason: "ijon:" + string(r.Verb), Pos: prog.At(r.Pos)}
		switch {
		case r.Place == annot.InFile:
			f.Skipped = DescribeRegion(r)
		case r.Func != nil:
			skipped.Func = annot.FuncName(r.Func)
		default:
			skipped.Func = "init" // a literal in a declaration
		}
		prog.Skipped = append(prog.Skipped, skipped)
	}
}

// DescribeRegion says why what is in a region has no effect.
func DescribeRegion(r *annot.Region) string {
	return fmt.Sprintf("ijon:%s at line %d", r.Verb, r.Pos.Line)
}
