package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/change"
	ijon "github.com/ijongo/ijongo/runtime"
)

// This file plans the probes by which a search counts the runs that reach each changed block; see [ijon.BlockProbe].

// takesProbes reports whether the changes of a file get probes.
func (prog *program) takesProbes(f *file) bool {
	isHarness := slices.ContainsFunc(f.ast.Imports, isForHarnesses)
	return f.skipped == "" && !ast.IsGenerated(f.ast) && !isHarness && prog.links(f.pkg.PkgPath)
}

// A changedBlock is what the probes of one block have in common.
type changedBlock struct {
	pos   token.Pos // where it begins
	place string    // as in "kv.(*store).put: return err #2"
}

// planBlocks plans the probes of some files. A changed constant or variable is one block, with a probe at each use.
func (prog *program) planBlocks(files []changedFile) error {
	for _, f := range files {
		for _, b := range f.Blocks {
			block := changedBlock{b.Start, fmt.Sprintf("%s.%s: %s", f.pkg.Name, b.Func, b.Text)}
			end := b.Start
			if b.First != b.Last {
				end = b.End
				if err := prog.planProbe(f.file, block, b.First, b.Start, ijon.BlockBegins); err != nil {
					return err
				}
			}
			if err := prog.planProbe(f.file, block, b.Last, end, ""); err != nil {
				return err
			}
		}
		for _, id := range f.Values {
			if err := prog.planUses(f.file, id); err != nil {
				return err
			}
		}
	}
	return nil
}

// planUses plans the probes of a constant or variable that a file declares. They are also at the uses of what its
// package derives from it.
func (prog *program) planUses(declaring *file, name *ast.Ident) error {
	block, own := changedBlock{name.Pos(), declaring.pkg.Name + "." + name.Name}, declaring.pkg
	prog.coupleUsers(own, prog.pkgs)
	names := map[string]bool{name.Name: true}
	isUseIn := func(p *pkg) func(*ast.Ident) bool {
		return func(id *ast.Ident) bool {
			o := p.TypesInfo.Uses[id]
			isGlobal := o != nil && o.Pkg() != nil && o.Parent() == o.Pkg().Scope()
			return names[id.Name] && isGlobal && o.Pkg().Path() == own.PkgPath
		}
	}
	for known := 0; known < len(names); {
		known = len(names)
		for _, f := range own.files {
			for _, spec := range gocode.Specs[*ast.ValueSpec](f.ast) {
				if change.Mentions(spec, isUseIn(own), false) {
					for _, id := range spec.Names {
						names[id.Name] = true
					}
				}
			}
			for _, spec := range gocode.Specs[*ast.TypeSpec](f.ast) {
				if change.Mentions(spec, isUseIn(own), false) {
					names[spec.Name.Name] = true
				}
			}
		}
	}
	for _, f := range filesOf(prog.pkgs) {
		if !prog.takesProbes(f) {
			continue
		}
		for _, probe := range change.Uses(prog.Fset, f.ast, f.Src, isUseIn(f.pkg)) {
			probe.If = "" // all probes of a block are one annotation
			if err := prog.planProbe(f, block, probe, name.Pos(), ""); err != nil {
				return err
			}
		}
	}
	return nil
}

// planProbe plans one probe. Reports show it at a position of the block, and its name ends with a suffix.
func (prog *program) planProbe(f *file, b changedBlock, probe change.Probe, shown token.Pos, suffix string) error {
	if f.excluded(probe.Pos) {
		return nil
	}
	if len(prog.annotations.list) >= mostWithChanges {
		return fmt.Errorf("%s: the program and its changed blocks need more than %d annotations (compare with a nearer base, or leave out packages with -skip)",
			prog.Fset.Position(b.pos), mostWithChanges)
	}
	d := &annot.Directive{
		Pos: prog.Fset.PositionFor(shown, false), Verb: annot.Cover,
		Name: ijon.BlockProbe + prog.At(prog.Fset.PositionFor(b.pos, false)) + " " + b.place + suffix,
		Goal: ijon.ChangeGoal, Observe: true, Rare: true, Doc: b.place,
	}
	at := f.spot(enclosingName(f, f.tok.Offset(probe.Pos)), probe.In, probe.Pos-1)
	if probe.If != "" && f.cgo == nil {
		d.If = prog.reads(at, probe.If)
	}
	stmt, errs := prog.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return fmt.Errorf("cannot count the runs of a changed block (leave out its file with -skip): %w", errs)
	}
	a := prog.annotations.list[prog.annotations.ids[stateKey(f.pkg.PkgPath, d.Name)]]
	a.Code = append(a.Code[:len(a.Pos)-1], prog.At(prog.Fset.PositionFor(probe.Pos, false)))
	switch {
	case probe.WhenFalse:
		f.enclose(probe.Condition, "((", ") || "+f.asZero(stmt)+" != 0)")
	case probe.Condition != nil:
		f.precede(probe.Condition, stmt)
	default:
		f.Insert(f.tok.Offset(probe.Pos), "; "+stmt+"; ")
	}
	return nil
}
