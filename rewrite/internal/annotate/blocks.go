package annotate

import (
	"fmt"
	"go/token"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file plans the probes by which a search counts the runs that reach each changed block; see [probe.BlockProbe].

// A changedBlock is what the probes of one block have in common.
type changedBlock struct {
	pos   token.Pos // where it begins
	place string    // as in "kv.(*store).put: return err #2"
}

// plan plans the blocks of some files, and those of the changes that are in no Go code.
func (b *blockPlan) plan(files []changedFile) error {
	for _, f := range files {
		if err := b.planFile(f); err != nil {
			return err
		}
	}
	if set := b.prog.Config.Before; set != nil {
		for _, u := range set.Unseen {
			b.planUnseenFile(u)
		}
	}
	return nil
}

// planFile plans the blocks of a file.
func (b *blockPlan) planFile(f changedFile) error {
	for _, changed := range f.diff.Blocks {
		if f.Skipped != "" || f.Excluded(changed.Last.Pos) {
			if !f.isAim {
				b.planLeftOut(f.File, changed)
			}
			continue
		}
		block := changedBlock{changed.Start, fmt.Sprintf("%s.%s: %s", f.Pkg.Name, changed.Func, changed.Text)}
		end := changed.Start
		if changed.First != changed.Last {
			end = changed.End
			if err := b.prog.planProbe(f.File, block, changed.First, changed.Start, probe.BlockBegins); err != nil {
				return err
			}
		}
		if err := b.prog.planProbe(f.File, block, changed.Last, end, ""); err != nil {
			return err
		}
	}
	for _, d := range f.diff.Declarations {
		if err := b.planDeclaration(f.Pkg, d); err != nil {
			return err
		}
	}
	for _, l := range f.diff.Limits {
		if f.Skipped == "" {
			b.addLimit(f.Pkg, l)
		}
	}
	return nil
}

// planProbe plans one probe. Reports show it at a position of the block, and its name ends with a suffix.
func (am *Aimer) planProbe(f *load.File, b changedBlock, where change.Probe, shown token.Pos, suffix string) error {
	stmt, err := am.probeStatement(f, b, where, shown, suffix)
	if err != nil {
		return err
	}
	switch {
	case where.WhenFalse:
		f.Surround(where.Condition, "((", ") || "+f.AsZero(stmt)+" != 0)")
	case where.Condition != nil:
		f.Precede(where.Condition, stmt)
	default:
		f.Insert(f.Tok.Offset(where.Pos), "; "+stmt+"; ")
	}
	return nil
}

// probeStatement returns the statement of a probe, which the caller inserts.
func (am *Aimer) probeStatement(f *load.File, b changedBlock, where change.Probe, shown token.Pos, suffix string) (string, error) {
	if len(am.registry.Annotations.List) >= mostWithChanges {
		return "", fmt.Errorf("%s: the program and its changed blocks need more than %d annotations (compare with a nearer base, or leave out packages with -skip)",
			am.Fset.Position(b.pos), mostWithChanges)
	}
	d := &annot.Directive{
		Pos: am.Fset.PositionFor(shown, false), Verb: annot.Cover,
		Name: probe.BlockProbe + am.At(am.Fset.PositionFor(b.pos, false)) + " " + b.place + suffix,
		Goal: probe.ChangeGoal, Observe: true, Rare: true, Doc: b.place,
	}
	at := f.Spot(load.EnclosingName(f, f.Tok.Offset(where.Pos)), where.In, where.Pos-1)
	if where.If != "" && f.Cgo == nil {
		d.If = am.reads(at, where.If)
	}
	stmt, errs := am.registry.statement(f, at, d, 1, false)
	if len(errs) > 0 {
		return "", fmt.Errorf("cannot count the runs of a changed block (leave out its file with -skip): %w", errs)
	}
	a := am.registry.Annotations.List[am.registry.Annotations.ids[StateKey(f.Pkg.PkgPath, d.Name)]]
	a.Code = append(a.Code[:len(a.Pos)-1], am.At(am.Fset.PositionFor(where.Pos, false)))
	return stmt, nil
}
