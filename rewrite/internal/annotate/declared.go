package annotate

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file plans the blocks of changes that are no statements: declarations, limits, and what no probe can count.

// A blockPlan plans the probes of a change.
type blockPlan struct {
	prog   *Aimer
	files  map[*token.File]*load.File // of the instrumented packages, and of the tests
	limits []namedLimit
}

// A namedLimit is a limit with the package that has it.
type namedLimit struct {
	change.Limit
	pkg *load.Package
}

func newBlockPlan(prog *Aimer) *blockPlan {
	b := &blockPlan{prog: prog, files: map[*token.File]*load.File{}}
	for _, f := range load.FilesOf(slices.Concat(prog.Pkgs, prog.TestPkgs)) {
		b.files[f.Tok] = f
	}
	return b
}

func (b *blockPlan) fileAt(pos token.Pos) *load.File { return b.files[b.prog.Fset.File(pos)] }

// changeSource returns a file as package change takes it.
func changeSource(f *load.File) change.Source {
	return change.Source{Fset: f.Pkg.Fset, AST: f.AST, Text: f.Src, Pkg: f.Pkg.Package.Package}
}

// planDeclaration plans the blocks of a changed constant, variable or type of a package. Its uses in the harness count
// only if no other code has one.
func (b *blockPlan) planDeclaration(p *load.Package, d change.Declaration) error {
	prog := b.prog
	prog.CoupleUsers(p, prog.Pkgs)
	own, all := ordered.Map(p.Files, changeSource), load.FilesOf(slices.Concat(prog.Pkgs, prog.TestPkgs))
	for _, ofHarness := range []bool{false, true} {
		files := ordered.Map(ordered.Filter(all, func(f *load.File) bool {
			return f.Skipped == "" && saysHowToTest(f) == ofHarness && (f.Pkg.ForTest != "" || prog.Links(f.Pkg.PkgPath))
		}), changeSource)
		limit := d.Limit(own, files)
		if b.addLimit(p, limit) || d.IsLocal() {
			return nil
		}
		isCounted := false
		for _, use := range d.Uses(own, files) {
			suffix := ""
			if use.Why != "" {
				suffix = revision.Unreached + use.Why
			}
			for _, probe := range use.Probes {
				f := b.fileAt(probe.Pos)
				if f.Excluded(probe.Pos) {
					continue
				}
				if err := prog.planProbe(f, changedBlock{use.Pos, p.Name + "." + use.Name}, probe, use.Pos, suffix); err != nil {
					return err
				}
				isCounted = true
			}
		}
		if isCounted {
			return nil
		}
	}
	if name := d.Object.Name(); token.IsExported(name) || namesTwice(p, name) {
		b.planUnseen(prog.Fset.Position(d.Object.Pos()), p.Name+"."+name, "no function that counts its runs uses "+name)
	}
	return nil
}

// namesTwice reports whether the files of a package have a name at another place than its declaration.
func namesTwice(p *load.Package, name string) bool {
	n := 0
	for _, f := range p.Files {
		n += ordered.Count(slices.Collect(gocode.Nodes[*ast.Ident](f.AST)), func(id *ast.Ident) bool { return id.Name == name })
	}
	return n > 1
}

// addLimit notes a limit of a package, and reports whether it has a comparison that can be counted.
func (b *blockPlan) addLimit(p *load.Package, l change.Limit) bool {
	l.Comparisons = ordered.Filter(l.Comparisons, func(c change.Compared) bool { return !b.fileAt(c.Node.Pos()).Excluded(c.Node.Pos()) })
	b.limits = append(b.limits, namedLimit{l, p})
	return len(l.Comparisons) > 0
}

// planLimits plans two blocks for each limit: a run meets it, and a run stays below it. The comparison becomes the
// argument of a function that returns it, so it is evaluated once. This comes after the probes of whole conditions, which
// have to enclose it.
func (b *blockPlan) planLimits() error {
	for _, l := range b.limits {
		separator := ": "
		if strings.Contains(l.Name, separator) {
			separator = " "
		}
		for _, c := range l.Comparisons {
			f, first := b.fileAt(c.Node.Pos()), l.Comparisons[0]
			probe, at := change.Probe{Pos: c.Node.Pos(), In: c.In}, " at "+b.lineOf(first.Node.Pos())
			place := l.pkg.Name + "." + l.Name + separator
			met, err := b.prog.probeStatement(f, changedBlock{l.Pos, place + "is met"}, probe, l.Pos, revision.Unreached+first.WhyNotMet+at)
			if err != nil {
				return err
			}
			unmet, err := b.prog.probeStatement(f, changedBlock{l.Pos, place + "is not met"}, probe, l.Pos, revision.Unreached+first.WhyAlwaysMet+at)
			if err != nil {
				return err
			}
			value, typ, lead := f.Pkg.Prefix+"compared", c.Type, ""
			if typ == "" {
				typ, lead = f.Pkg.Use("bool"), "0 == 0 == " // the result has to fit any boolean type
			}
			conditions := ordered.Map(c.Met, func(text string) string { return strings.ReplaceAll(text, change.Value, value) })
			f.Surround(c.Node, fmt.Sprintf("%sfunc(%s %s) %s { if %s { %s }; if !(%s) { %s }; return %s }(", lead, value, typ, typ,
				strings.Join(conditions, " || "), met, strings.Join(conditions, " && "), unmet, value), ")")
		}
	}
	return nil
}

// lineOf returns a position as in kv.go:12.
func (b *blockPlan) lineOf(pos token.Pos) string {
	p := b.prog.Fset.PositionFor(pos, false)
	return fmt.Sprintf("%s:%d", filepath.Base(p.Filename), p.Line)
}

// planLeftOut stands in for a block that gets no probes, because the user has left out its code. All those of a file are one
// block, so that a change with too many can be searched with -skip.
func (b *blockPlan) planLeftOut(f *load.File, block change.Block) {
	why := f.Skipped
	if why == "" {
		why = load.DescribeRegion(f.RegionAt(f.Tok.Offset(block.Last.Pos)))
	}
	b.planUnseenFile(change.NewUnseen(f.Name, f.Pkg.Name+"."+filepath.Base(f.Name), "no run counts code that is left out: "+why))
}

func (b *blockPlan) planUnseenFile(u change.Unseen) {
	b.planUnseen(token.Position{Filename: u.File, Line: max(u.Line, 1), Column: 1}, u.Place, u.Why)
}

// planUnseen plans a block without a probe. No run reaches it, so the change passes only if the user accepts its place.
func (b *blockPlan) planUnseen(pos token.Position, place, why string) {
	a := new(Annotation)
	a.Verb, a.Package, a.Pos = probe.VerbCover, b.prog.Main.Path, []string{b.prog.At(pos)}
	a.Name = probe.BlockProbe + a.Pos[0] + " " + place + revision.Unseen + why
	a.Key, a.Clauses = StateKey(a.Package, a.Name), probe.Clauses{Goal: probe.ChangeGoal, Observe: true, Rare: true, Doc: place}
	if _, isPlanned := b.prog.registry.Annotations.ids[a.Key]; !isPlanned {
		b.prog.registry.Annotations.Add(a)
	}
}
