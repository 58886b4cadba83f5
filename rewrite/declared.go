package rewrite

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
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file plans the blocks of changes that are no statements: declarations, limits, and what no probe can count.

// A blockPlan plans the probes of a change.
type blockPlan struct {
	prog   *program
	files  map[*token.File]*file // of the instrumented packages, and of the tests
	limits []namedLimit
}

// A namedLimit is a limit with the package that has it.
type namedLimit struct {
	change.Limit
	pkg *pkg
}

func newBlockPlan(prog *program) *blockPlan {
	b := &blockPlan{prog: prog, files: map[*token.File]*file{}}
	for _, f := range filesOf(slices.Concat(prog.pkgs, prog.tests)) {
		b.files[f.tok] = f
	}
	return b
}

func (b *blockPlan) fileAt(pos token.Pos) *file { return b.files[b.prog.Fset.File(pos)] }

// changeSource returns a file as package change takes it.
func (f *file) changeSource() change.Source {
	return change.Source{Fset: f.pkg.Fset, AST: f.ast, Text: f.Src, Pkg: f.pkg.Package.Package}
}

// planDeclaration plans the blocks of a changed constant, variable or type of a package. Its uses in the harness count
// only if no other code has one.
func (b *blockPlan) planDeclaration(p *pkg, d change.Declaration) error {
	prog := b.prog
	prog.coupleUsers(p, prog.pkgs)
	own, all := ordered.Map(p.files, (*file).changeSource), filesOf(slices.Concat(prog.pkgs, prog.tests))
	for _, ofHarness := range []bool{false, true} {
		files := ordered.Map(ordered.Filter(all, func(f *file) bool {
			return f.skipped == "" && f.saysHowToTest() == ofHarness && (f.pkg.ForTest != "" || prog.links(f.pkg.PkgPath))
		}), (*file).changeSource)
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
				if f.excluded(probe.Pos) {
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
func namesTwice(p *pkg, name string) bool {
	n := 0
	for _, f := range p.files {
		n += ordered.Count(slices.Collect(gocode.Nodes[*ast.Ident](f.ast)), func(id *ast.Ident) bool { return id.Name == name })
	}
	return n > 1
}

// addLimit notes a limit of a package, and reports whether it has a comparison that can be counted.
func (b *blockPlan) addLimit(p *pkg, l change.Limit) bool {
	l.Comparisons = ordered.Filter(l.Comparisons, func(c change.Compared) bool { return !b.fileAt(c.Node.Pos()).excluded(c.Node.Pos()) })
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
			value, typ, lead := f.pkg.Prefix+"compared", c.Type, ""
			if typ == "" {
				typ, lead = f.pkg.Use("bool"), "0 == 0 == " // the result has to fit any boolean type
			}
			conditions := ordered.Map(c.Met, func(text string) string { return strings.ReplaceAll(text, change.Value, value) })
			f.enclose(c.Node, fmt.Sprintf("%sfunc(%s %s) %s { if %s { %s }; if !(%s) { %s }; return %s }(", lead, value, typ, typ,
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
func (b *blockPlan) planLeftOut(f *file, block change.Block) {
	why := f.skipped
	if why == "" {
		why = describeRegion(f.regionAt(f.tok.Offset(block.Last.Pos)))
	}
	b.planUnseenFile(change.NewUnseen(f.name, f.pkg.Name+"."+filepath.Base(f.name), "no run counts code that is left out: "+why))
}

func (b *blockPlan) planUnseenFile(u change.Unseen) {
	b.planUnseen(token.Position{Filename: u.File, Line: max(u.Line, 1), Column: 1}, u.Place, u.Why)
}

// planUnseen plans a block without a probe. No run reaches it, so the change passes only if the user accepts its place.
func (b *blockPlan) planUnseen(pos token.Position, place, why string) {
	a := new(annotation)
	a.Verb, a.Package, a.Pos = probe.VerbCover, b.prog.Main.Path, []string{b.prog.At(pos)}
	a.Name = probe.BlockProbe + a.Pos[0] + " " + place + revision.Unseen + why
	a.Key, a.Clauses = stateKey(a.Package, a.Name), probe.Clauses{Goal: probe.ChangeGoal, Observe: true, Rare: true, Doc: place}
	if _, isPlanned := b.prog.annotations.ids[a.Key]; !isPlanned {
		b.prog.annotations.add(a)
	}
}
