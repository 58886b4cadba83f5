package annotate

import (
	"fmt"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The sidecar that ijongo init writes has hints: lines that only guide a search. The user has not written them, so
// they must not break the build when the code changes. If hints have errors, the plan is made again without them.

// A Hinter drops or moves the hints that have errors.
type Hinter struct {
	*load.Code
}

// ReviseHints drops or moves the hints that have errors, and reports whether there were any.
func (hn *Hinter) ReviseHints() bool {
	hn.Config.Stale.Revised = false
	for _, s := range hn.Sidecars {
		if filepath.Base(s.File) != results.HintsFile {
			continue
		}
		for _, m := range s.Modules {
			if m.Versions == "" { // a line with a range of versions was written by the user
				hn.dropIfFaulty(m.Pos)
			}
		}
		for _, p := range s.Packages {
			hn.reviseHintsOf(p)
		}
	}
	return hn.Config.Stale.Revised
}

func (hn *Hinter) reviseHintsOf(p *annot.SidecarPackage) {
	// A package line is dropped with everything below it, so all of that has to be hints.
	hasOtherLines := len(p.Replaces)+len(p.Adds)+len(p.Quiets)+len(p.Skips)+len(p.Consts) > 0 || p.Deterministic != nil
	if !hasOtherLines && areHints(p.Directives()) {
		hn.dropIfFaulty(p.Pos)
	}
	for _, unit := range unitsOf(p) {
		if !areHints(unit) {
			continue
		}
		moved := hn.followStatements(p, unit)
		if moved {
			continue
		}
		var lines []token.Position
		for _, d := range unit {
			lines = append(lines, d.Pos)
		}
		hn.dropIfFaulty(lines...)
	}
}

// areHints reports whether all directives have verbs that ijongo suggest writes, and none is a check.
func areHints(list []*annot.Directive) bool {
	for _, d := range list {
		isSuggested := d.IsMember() || slices.Contains([]annot.Verb{annot.Group, annot.Max, annot.Min, annot.Cover}, d.Verb)
		if d.IsCheck() || !isSuggested {
			return false
		}
	}
	return true
}

// unitsOf divides the directives of p into units, which are kept or dropped as a whole. A covergroup and its members
// are one unit, and every other directive is a unit by itself.
func unitsOf(p *annot.SidecarPackage) (units [][]*annot.Directive) {
	groupOf, _ := p.Groups() // the plan has already reported these errors
	return ordered.Groups(p.Directives(), func(d *annot.Directive) any {
		if d.Verb == annot.Group {
			return d.Name
		}
		if group := groupOf[d]; group != "" {
			return group
		}
		return d // a unit of its own
	})
}

// errorOf returns an error about the sidecar's line at pos, or nil. The error may be at another line and only mention
// this line, as the error for a duplicate name does.
func (hn *Hinter) errorOf(pos token.Position) *annot.Error {
	named := fmt.Sprintf("%s:%d:", pos.Filename, pos.Line)
	for _, e := range hn.Faults {
		if !e.Warning && (hn.LineOf(e.Pos) == hn.LineOf(pos) || strings.Contains(e.Msg, named)) {
			return e
		}
	}
	return nil
}

// dropIfFaulty drops all of the lines, with a warning, if one of them has an error.
func (hn *Hinter) dropIfFaulty(lines ...token.Position) {
	i := slices.IndexFunc(lines, func(pos token.Position) bool { return hn.errorOf(pos) != nil })
	if i < 0 {
		return
	}
	h := &hn.Config.Stale
	for _, pos := range lines {
		h.Dropped = append(h.Dropped, hn.LineOf(pos))
	}
	h.NoteRevision(&annot.Error{Pos: lines[i], Warning: true,
		Msg:  fmt.Sprintf("the hint is left out: %s", hn.errorOf(lines[i]).Msg),
		Hint: "correct or delete it; ijongo suggest proposes hints for today's code"})
}

// followStatements repairs each "after" line of a unit whose statement has moved to another function, and reports
// whether there was such a line. So a state that a scenario waits for survives when its function is renamed,
// extracted or inlined.
func (hn *Hinter) followStatements(sp *annot.SidecarPackage, unit []*annot.Directive) (moved bool) {
	h := &hn.Config.Stale
	p := hn.SidecarPackage(sp.Path)
	for _, a := range sp.After {
		if p == nil || !slices.Contains(unit, a.Directive) || hn.errorOf(a.Pos) == nil {
			continue
		}
		functions := functionsWith(p, a)
		if len(functions) != 1 || functions[0] == a.Func {
			continue
		}
		if h.Moved == nil {
			h.Moved = map[load.FileLine]string{}
		}
		h.Moved[load.LineAt(a.Pos)] = functions[0]
		h.NoteRevision(annot.WarningAt(a.Pos, "write the new name", "the hint follows its statement from %s to %s", a.Func, functions[0]))
		moved = true
	}
	return moved
}

// functionsWith returns the functions of a package that have the statement of a line.
func functionsWith(p *load.Package, line *annot.AfterStmt) (names []string) {
	for _, f := range p.Files {
		for _, fn := range gocode.Funcs(f.AST) {
			if len(matchesIn(fn, line.Stmt)) > 0 {
				names = append(names, annot.FuncName(fn))
			}
		}
	}
	return names
}
