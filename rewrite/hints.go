package rewrite

import (
	"fmt"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The sidecar that ijongo init writes has hints: lines that only guide a search. The user has not written them, so
// they must not break the build when the code changes. If hints have errors, the plan is made again without them.

// A fileLine identifies a line of a file.
type fileLine struct {
	file string
	line int
}

func lineAt(pos token.Position) fileLine { return fileLine{pos.Filename, pos.Line} }

// lineOf is like lineAt, but takes all parts of a sidecar's continued line for its first.
func (prog *program) lineOf(pos token.Position) fileLine {
	for _, s := range prog.sidecars {
		if s.File == pos.Filename {
			pos.Line = s.FirstLine(pos.Line)
		}
	}
	return lineAt(pos)
}

// staleHints records the hints that had errors in earlier attempts at the plan, and what to do with them.
type staleHints struct {
	dropped  []fileLine
	moved    map[fileLine]string // for an "after" line, the function that has its statement now
	warnings annot.Errors
	revised  bool // the latest attempt has dropped or moved a hint
}

// noteRevision records that a hint has been dropped or moved, with the warning for the user.
func (h *staleHints) noteRevision(warning *annot.Error) {
	h.warnings = append(h.warnings, warning)
	h.revised = true
}

// apply drops and moves the stale hints in a sidecar that has just been parsed.
func (h *staleHints) apply(s *annot.Sidecar) {
	dropped := func(pos token.Position) bool { return slices.Contains(h.dropped, lineAt(pos)) }
	s.Modules = slices.DeleteFunc(s.Modules, func(m *annot.SidecarModule) bool { return dropped(m.Pos) })
	s.Packages = slices.DeleteFunc(s.Packages, func(p *annot.SidecarPackage) bool { return dropped(p.Pos) })
	for _, p := range s.Packages {
		p.Anchors = slices.DeleteFunc(p.Anchors, func(a *annot.Anchor) bool { return dropped(a.Pos) })
		p.After = slices.DeleteFunc(p.After, func(a *annot.AfterStmt) bool { return dropped(a.Pos) })
		p.Watches = slices.DeleteFunc(p.Watches, func(w *annot.Watch) bool { return dropped(w.Pos) })
		for _, a := range p.After {
			if function, ok := h.moved[lineAt(a.Pos)]; ok {
				a.Func = function
			}
		}
	}
}

// reviseHints drops or moves the hints that have errors, and reports whether there were any.
func (prog *program) reviseHints() bool {
	prog.cfg.stale.revised = false
	for _, s := range prog.sidecars {
		if filepath.Base(s.File) != results.HintsFile {
			continue
		}
		for _, m := range s.Modules {
			if m.Versions == "" { // a line with a range of versions was written by the user
				prog.dropIfFaulty(m.Pos)
			}
		}
		for _, p := range s.Packages {
			prog.reviseHintsOf(p)
		}
	}
	return prog.cfg.stale.revised
}

func (prog *program) reviseHintsOf(p *annot.SidecarPackage) {
	// A package line is dropped with everything below it, so all of that has to be hints.
	hasOtherLines := len(p.Replaces)+len(p.Adds)+len(p.Quiets)+len(p.Skips)+len(p.Consts) > 0 || p.Deterministic != nil
	if !hasOtherLines && areHints(p.Directives()) {
		prog.dropIfFaulty(p.Pos)
	}
	for _, unit := range unitsOf(p) {
		if !areHints(unit) {
			continue
		}
		moved := prog.followStatements(p, unit)
		if moved {
			continue
		}
		var lines []token.Position
		for _, d := range unit {
			lines = append(lines, d.Pos)
		}
		prog.dropIfFaulty(lines...)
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
func (prog *program) errorOf(pos token.Position) *annot.Error {
	named := fmt.Sprintf("%s:%d:", pos.Filename, pos.Line)
	for _, e := range prog.faults {
		if !e.Warning && (prog.lineOf(e.Pos) == prog.lineOf(pos) || strings.Contains(e.Msg, named)) {
			return e
		}
	}
	return nil
}

// dropIfFaulty drops all of the lines, with a warning, if one of them has an error.
func (prog *program) dropIfFaulty(lines ...token.Position) {
	i := slices.IndexFunc(lines, func(pos token.Position) bool { return prog.errorOf(pos) != nil })
	if i < 0 {
		return
	}
	h := &prog.cfg.stale
	for _, pos := range lines {
		h.dropped = append(h.dropped, prog.lineOf(pos))
	}
	h.noteRevision(&annot.Error{Pos: lines[i], Warning: true,
		Msg:  fmt.Sprintf("the hint is left out: %s", prog.errorOf(lines[i]).Msg),
		Hint: "correct or delete it; ijongo suggest proposes hints for today's code"})
}

// followStatements repairs each "after" line of a unit whose statement has moved to another function, and reports
// whether there was such a line. So a state that a scenario waits for survives when its function is renamed,
// extracted or inlined.
func (prog *program) followStatements(sp *annot.SidecarPackage, unit []*annot.Directive) (moved bool) {
	h := &prog.cfg.stale
	p := prog.sidecarPackage(sp.Path)
	for _, a := range sp.After {
		if p == nil || !slices.Contains(unit, a.Directive) || prog.errorOf(a.Pos) == nil {
			continue
		}
		functions := p.functionsWith(a)
		if len(functions) != 1 || functions[0] == a.Func {
			continue
		}
		if h.moved == nil {
			h.moved = map[fileLine]string{}
		}
		h.moved[lineAt(a.Pos)] = functions[0]
		h.noteRevision(annot.WarningAt(a.Pos, "write the new name", "the hint follows its statement from %s to %s", a.Func, functions[0]))
		moved = true
	}
	return moved
}

// functionsWith returns the functions of a package that have the statement of a line.
func (p *pkg) functionsWith(line *annot.AfterStmt) (names []string) {
	for _, f := range p.files {
		for _, fn := range gocode.Funcs(f.ast) {
			if len(matchesIn(fn, line.Stmt)) > 0 {
				names = append(names, annot.FuncName(fn))
			}
		}
	}
	return names
}
