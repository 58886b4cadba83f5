package scaffold

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Change says what has become of one of the [Times] in a harness.
type Change struct {
	File    string
	Line    int
	Text    string
	Written bool // the harness has the time now
}

// Write sets the times in the source of a fuzz function. It replaces a statement only if that is as
// it was written here, and adds one only if there is none. So what a user has chosen stays.
func (t Times) Write(fn target.Function) (changes []Change, err error) {
	h, err := readHarness(fn)
	if err != nil {
		return nil, err
	}
	settings := t.settings()
	for _, s := range slices.Backward(settings) { // as each is added first
		c, err := h.set(s)
		if err != nil {
			return changes, err
		}
		changes = slices.Insert(changes, 0, c)
		if h, err = readHarness(fn); err != nil {
			return changes, err
		}
	}
	for i, s := range settings { // what was added has moved the lines
		if list := h.assignments(s.field); len(list) > 0 {
			changes[i].Line = h.fileOf(list[0]).line(list[0].Pos())
		}
	}
	return changes, nil
}

// set writes one time.
func (h *harnessSource) set(s timeSetting) (Change, error) {
	list := h.assignments(s.field)
	if len(list) == 0 {
		return h.add(s)
	}
	a := list[0]
	f := h.fileOf(a)
	comment, old := f.commentAfter(a.End()), f.text(a.Pos(), a.End())
	note := s.generated(a, comment, f.qualifier("time"))
	switch {
	case len(list) > 1:
		return f.change(a, false, "%s stays: it is set in %d places (edit them)", s.field, len(list)), nil
	case note == "":
		return f.change(a, false, "%s stays as it was set by hand (delete that to have it written)", s.field), nil
	case s.unknown():
		return f.change(a, note == s.note(), "%s stays: it was not measured", old), nil
	}
	value := s.value(f.qualifier("time"))
	text := f.text(a.Pos(), a.Rhs[0].Pos()) + value
	c := f.change(a, true, "%s, was %s", text, types.ExprString(a.Rhs[0]))
	if text == old {
		c.Text = old + ", as before"
	}
	return c, f.save(edit{a.Pos(), a.End(), text}, edit{comment.Pos(), comment.Pos() + token.Pos(len(note)), s.note()})
}

// notes match the beginning of a comment that [timeSetting.note] has made.
var notes = regexp.MustCompile(`^// (?:measured: ((?:[0-9.]+[a-zµ]+)+)(?:, plus a margin)?|` + notMeasured + `|not measured$)`)

// generated returns the note in the comment of an assignment, if the value is still the one
// that was written with that note, and else "".
func (s timeSetting) generated(a *ast.AssignStmt, comment *ast.Comment, qualifier string) string {
	if comment == nil || len(a.Lhs) > 1 || a.Tok != token.ASSIGN {
		return ""
	}
	m := notes.FindStringSubmatch(comment.Text)
	if m == nil {
		return ""
	}
	var err error
	if s.measured = 0; m[1] != "" {
		s.measured, err = time.ParseDuration(m[1])
	}
	if err != nil || types.ExprString(a.Rhs[0]) != s.value(qualifier) {
		return ""
	}
	return m[0]
}

// assignments returns those to a field in the functions that the fuzz function may call.
func (h *harnessSource) assignments(field string) (list []*ast.AssignStmt) {
	sets := func(e ast.Expr) bool { s, ok := e.(*ast.SelectorExpr); return ok && s.Sel.Name == field }
	for _, d := range h.reached {
		for a := range gocode.Nodes[*ast.AssignStmt](d) {
			if slices.ContainsFunc(a.Lhs, sets) {
				list = append(list, a)
			}
		}
	}
	return list
}

// add puts a statement first into the function that describes the cluster. There it cannot undo
// what a function of another package sets.
func (h *harnessSource) add(s timeSetting) (Change, error) {
	fuzz := h.reached[0]
	body, cluster := h.description()
	switch {
	case body == nil:
		return h.fileOf(fuzz).change(fuzz, false, "%s is not written: no one function here describes the cluster (copy the statement)", s.field), nil
	case s.unknown():
		return h.fileOf(fuzz).change(fuzz, false, "%s is not written: it was not measured", s.field), nil
	}
	f := h.fileOf(body)
	at := body.Lbrace + 1
	text := fmt.Sprintf("%s.%s = %s", cluster, s.field, s.value(f.qualifier("time")))
	line := "\n" + f.indentation(at) + "\t" + text + " " + s.note()
	if comment := f.commentAfter(at); comment != nil {
		at = comment.End()
	}
	if !f.endsLine(at) {
		line += "\n"
	}
	return f.change(body, true, "%s, added", text), f.save(append(f.importing("time"), edit{at, at, line})...)
}

// description returns the body of the only function that is passed to cluster.Fuzz, and the name of
// its parameter; or nil.
func (h *harnessSource) description() (body *ast.BlockStmt, cluster string) {
	var args []ast.Expr
	for _, d := range h.reached {
		name := h.fileOf(d).qualifier(clusterPackage) + "Fuzz"
		for call := range gocode.Nodes[*ast.CallExpr](d) {
			if len(call.Args) == 2 && types.ExprString(call.Fun) == name {
				args = append(args, call.Args[1])
			}
		}
	}
	if len(args) != 1 {
		return nil, ""
	}
	fn, _ := args[0].(*ast.FuncLit)
	for _, d := range h.declared[types.ExprString(args[0])] {
		if d, ok := d.(*ast.FuncDecl); ok && d.Recv == nil {
			fn = &ast.FuncLit{Type: d.Type, Body: d.Body}
		}
	}
	if fn == nil || fn.Type.Params.NumFields() != 1 {
		return nil, ""
	}
	if names := fn.Type.Params.List[0].Names; len(names) == 1 && !strings.HasPrefix(names[0].Name, "_") {
		return fn.Body, names[0].Name
	}
	return nil, ""
}
