package load

import (
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
)

// A FileLine identifies a line of a file.
type FileLine struct {
	file string
	line int
}

func LineAt(pos token.Position) FileLine { return FileLine{pos.Filename, pos.Line} }

// LineOf is like lineAt, but takes all parts of a sidecar's continued line for its first.
func (prog *Code) LineOf(pos token.Position) FileLine {
	for _, s := range prog.Sidecars {
		if s.File == pos.Filename {
			pos.Line = s.FirstLine(pos.Line)
		}
	}
	return LineAt(pos)
}

// staleHints records the hints that had errors in earlier attempts at the plan, and what to do with them.
type staleHints struct {
	Dropped  []FileLine
	Moved    map[FileLine]string // for an "after" line, the function that has its statement now
	warnings annot.Errors
	Revised  bool // the latest attempt has dropped or moved a hint
}

// NoteRevision records that a hint has been dropped or moved, with the warning for the user.
func (h *staleHints) NoteRevision(warning *annot.Error) {
	h.warnings = append(h.warnings, warning)
	h.Revised = true
}

// apply drops and moves the stale hints in a sidecar that has just been parsed.
func (h *staleHints) apply(s *annot.Sidecar) {
	dropped := func(pos token.Position) bool { return slices.Contains(h.Dropped, LineAt(pos)) }
	s.Modules = slices.DeleteFunc(s.Modules, func(m *annot.SidecarModule) bool { return dropped(m.Pos) })
	s.Packages = slices.DeleteFunc(s.Packages, func(p *annot.SidecarPackage) bool { return dropped(p.Pos) })
	for _, p := range s.Packages {
		p.Anchors = slices.DeleteFunc(p.Anchors, func(a *annot.Anchor) bool { return dropped(a.Pos) })
		p.After = slices.DeleteFunc(p.After, func(a *annot.AfterStmt) bool { return dropped(a.Pos) })
		p.Watches = slices.DeleteFunc(p.Watches, func(w *annot.Watch) bool { return dropped(w.Pos) })
		for _, a := range p.After {
			if function, ok := h.Moved[LineAt(a.Pos)]; ok {
				a.Func = function
			}
		}
	}
}
