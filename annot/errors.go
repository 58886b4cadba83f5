package annot

import (
	"cmp"
	"fmt"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Error is one fault in a directive or a sidecar file.
type Error struct {
	Pos     token.Position // physical position: //line directives are not applied; Column counts bytes
	Msg     string         // what is wrong
	Hint    string         // what to write instead; may be empty
	Warning bool           // the program can still be built, without this annotation

	// Check says that the fault keeps a check from taking effect; see [Directive.IsCheck].
	Check bool `json:"-"`
}

// ErrorAt returns an error with a hint, which may be empty, and a message of the given format.
func ErrorAt(pos token.Position, hint, format string, args ...any) *Error {
	return &Error{Pos: pos, Msg: fmt.Sprintf(format, args...), Hint: hint}
}

// WarningAt is like [ErrorAt], for a warning.
func WarningAt(pos token.Position, hint, format string, args ...any) *Error {
	e := ErrorAt(pos, hint, format, args...)
	e.Warning = true
	return e
}

// Error is "file:line:col: msg (hint)", with "warning: " before the message
// of a warning.
func (e *Error) Error() string {
	if e.Warning {
		return e.Pos.String() + ": warning: " + e.Text()
	}
	return e.Pos.String() + ": " + e.Text()
}

// Text is "msg (hint)".
func (e *Error) Text() string {
	if e.Hint == "" {
		return e.Msg
	}
	return e.Msg + " (" + e.Hint + ")"
}

// Errors are the faults of one or several files. An empty list is not an
// error: test the length before returning one as an error.
type Errors []*Error

// Error has one fault a line, sorted by position.
func (es Errors) Error() string {
	sorted := slices.Clone(es)
	sorted.Sort()
	return strings.Join(ordered.Map(sorted, (*Error).Error), "\n")
}

// Fatal reports whether anything in the list forbids writing output: an
// error, or with strict a warning too.
func (es Errors) Fatal(strict bool) bool {
	return slices.ContainsFunc(es, func(e *Error) bool { return strict || !e.Warning })
}

// Sort orders the list by file, line and column, keeping the order of faults
// at one position.
func (es Errors) Sort() {
	slices.SortStableFunc(es, func(a, b *Error) int {
		return cmp.Or(cmp.Compare(a.Pos.Filename, b.Pos.Filename), cmp.Compare(a.Pos.Line, b.Pos.Line), cmp.Compare(a.Pos.Column, b.Pos.Column))
	})
}
