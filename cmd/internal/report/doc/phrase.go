package doc

import (
	"fmt"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// A Phrase is some of ijongo's wording, with arguments that are not escaped yet. The zero Phrase is empty.
type Phrase struct {
	format string
	args   []any
}

// The type of an argument says how it is escaped. With any other type it stays on its line, and in Markdown those
// of its words that could be markup become code.
type (
	Name     string // Markdown makes all of it code if any part could be markup
	Words    string // like any other type, but its backquotes are the user's text too
	Code     string // Markdown always makes it code
	Verbatim string // like Code, but text keeps its tabs and line breaks, so that a command can be pasted
)

// F is like [fmt.Sprintf]. An argument may be a Phrase. A string that exceeds its precision, as in %.160s, ends
// with an ellipsis.
func F(format string, args ...any) Phrase {
	if false {
		_ = fmt.Sprintf(format, args...) // makes go vet check the callers
	}
	return Phrase{format, args}
}

// If is like [F], but returns the empty phrase unless a condition holds.
func If(holds bool, format string, args ...any) Phrase {
	if !holds {
		return Phrase{}
	}
	return F(format, args...)
}

// Plus returns the phrase with another after it.
func (p Phrase) Plus(format string, args ...any) Phrase { return F("%s%s", p, F(format, args...)) }

// If is like Plus if a condition holds, and otherwise returns the phrase.
func (p Phrase) If(holds bool, format string, args ...any) Phrase {
	return p.Plus("%s", If(holds, format, args...))
}

// String returns the phrase as text.
func (p Phrase) String() string { return p.render(escapeText) }

// An escaper returns what a writer prints for an argument, given its formatted text.
type escaper func(arg any, text string) string

func (p Phrase) render(escape escaper) string {
	var args []any
	for _, arg := range p.args {
		args = append(args, escaped{arg, escape})
	}
	return fmt.Sprintf(p.format, args...)
}

type escaped struct {
	arg    any
	escape escaper
}

func (e escaped) Format(f fmt.State, verb rune) {
	if p, ok := e.arg.(Phrase); ok {
		fmt.Fprint(f, p.render(e.escape))
		return
	}
	text := fmt.Sprintf(fmt.FormatString(f, verb), e.arg)
	if most, ok := f.Precision(); ok && verb == 's' {
		text = quote.Cut(fmt.Sprint(e.arg), most)
	}
	fmt.Fprint(f, e.escape(e.arg, text))
}

// AtMost returns at most n lines. If some are missing, the last line counts them.
func AtMost(n int, lines []Phrase) []Phrase {
	if len(lines) <= n {
		return lines
	}
	return append(lines[:n-1:n-1], F("(and %d more lines)", len(lines)-n+1))
}
