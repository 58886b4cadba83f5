package doc

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// Text returns a report for a terminal or a log.
func Text(r Report) string { return strings.Join(append(textLines(r, MostDetail), ""), "\n") }

// ScreenLines is the most lines that [Screen] returns.
const ScreenLines = 40

// Screen is like [Text], with as much detail as a screen holds. The last line is more, which says how to see the
// rest.
func Screen(r Report, more string) string {
	const room = ScreenLines - 2
	var lines []string
	for detail := MostDetail; detail >= 0; detail-- {
		lines = textLines(func(d *Document) { r(d); d.Gap() }, detail)
		lines = lines[:max(len(lines)-1, 0)] // without the gap
		if len(lines) <= room {
			break
		}
	}
	return strings.Join(append(lines[:min(len(lines), room)], "", more, ""), "\n")
}

func textLines(r Report, detail int) (lines []string) {
	d := Document{Detail: detail}
	r(&d)
	for _, b := range d.blocks {
		switch {
		case b.kind != gap && b.kind != heading:
			text := b.sources.Localize(b.text(textForms))
			if b.kind == code {
				text = Indent(text)
			}
			lines = append(lines, split(text)...)
		case len(lines) > 0 && lines[len(lines)-1] != "":
			lines = append(lines, "")
		}
	}
	return lines
}

// textForms has the format of a line by its kind. The arguments are its label and its text.
var textForms = map[kind]string{section: "%s%s:", field: "    %-9s %s", continuation: "%14s%s", fact: "  %-10s  %s"}

// text returns the lines of a block, each with its newline.
func (b block) text(forms map[kind]string) string {
	var text strings.Builder
	columns := tabwriter.NewWriter(&text, 0, 0, 2, ' ', tabwriter.StripEscape)
	for _, l := range b.lines {
		if b.kind == table {
			fmt.Fprintln(columns, l.render(escapeCell))
		} else {
			fmt.Fprintf(&text, cmp.Or(forms[b.kind], "%[2]s")+"\n", l.label, strings.TrimRight(l.String(), "\n"))
		}
	}
	columns.Flush() // a strings.Builder takes all
	return text.String()
}

func escapeText(arg any, text string) string {
	if _, ok := arg.(Verbatim); ok {
		return quote.Terminal(text)
	}
	return quote.Line(text)
}

// escapeCell also hides the tabs of an argument from package tabwriter.
func escapeCell(arg any, text string) string { return "\xff" + escapeText(arg, text) + "\xff" }

func split(text string) []string { return strings.Split(strings.TrimSuffix(text, "\n"), "\n") }

// Indent indents each line of a text like code. The result has no final newline.
func Indent(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ")
}
