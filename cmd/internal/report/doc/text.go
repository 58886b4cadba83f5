package doc

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"text/tabwriter"
	"unicode/utf8"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Text returns a report for a terminal or a log.
func Text(r Report) string {
	return strings.Join(append(textLines(r, MostDetail, block.inLog), ""), "\n")
}

// The size of what [Screen] returns.
const (
	ScreenLines   = 40
	ScreenColumns = 120
)

// Screen is like [Text], with as much detail as a screen holds. The last line is more, which says how to see the
// rest.
func Screen(r Report, more string) string {
	const room = ScreenLines - 2
	var lines []string
	for detail := MostDetail; detail >= 0; detail-- {
		lines = textLines(func(d *Document) { r(d); d.Gap() }, detail, block.onScreen)
		lines = lines[:max(len(lines)-1, 0)] // without the gap
		if len(lines) <= room {
			break
		}
	}
	return strings.Join(append(ordered.Head(lines, room), "", more, ""), "\n")
}

// inLog returns the lines of a block at their full length.
func (b block) inLog() []string { return b.indented(b.sources.Localize(b.text(textForms))) }

// onScreen returns the lines of a block, wrapped and with short paths.
func (b block) onScreen() []string {
	rows := 3
	if b.uncut {
		rows = ScreenLines
	}
	return narrow(b.indented(b.sources.Abbreviate(b.text(textForms))), rows)
}

// indented splits the text of a block into lines, and indents them if they are code.
func (b block) indented(text string) []string {
	if b.kind == code {
		text = Indent(text)
	}
	return split(text)
}

// narrow wraps each line that is wider than a screen into at most so many rows, and cuts the rest.
func narrow(wide []string, rows int) (lines []string) {
	for _, line := range wide {
		if utf8.RuneCountInString(line) <= ScreenColumns {
			lines = append(lines, line)
			continue
		}
		text := strings.TrimLeft(line, " ")
		margin := line[:min(len(line)-len(text), ScreenColumns/2)]
		width := ScreenColumns - len(margin) - len(indent)
		for i, part := range firstLines(rows, wrap(text, width), width) {
			lines = append(lines, margin+strings.Repeat(indent, min(i, 1))+strings.TrimRight(part, " "))
		}
	}
	return lines
}

// textLines returns the lines of a report, given those of each block.
func textLines(r Report, detail int, linesOf func(block) []string) (lines []string) {
	d := Document{Detail: detail}
	r(&d)
	for _, b := range d.blocks {
		switch {
		case b.kind != gap && b.kind != heading:
			lines = append(lines, linesOf(b)...)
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

// keptSpace takes the place of a space at which no line is to end.
const keptSpace = "\ue001"

var listItem = regexp.MustCompile(`[,;] [^,;]+`)

// wrap breaks a text into lines at spaces, but not within a short item of a list. It never breaks a flag or a path,
// even if that is wider than a line.
func wrap(text string, width int) []string {
	text = listItem.ReplaceAllStringFunc(text, func(item string) string {
		if len(item) > width/2 {
			return item
		}
		return item[:2] + strings.ReplaceAll(item[2:], " ", keptSpace)
	})
	return ordered.Map(quote.Wrap(text, width), func(line string) string { return strings.ReplaceAll(line, keptSpace, " ") })
}

// firstLines returns the first n lines of a wrapped text, with an ellipsis if it has more. It cuts a single word only
// if n lines could not hold it.
func firstLines(n int, lines []string, width int) []string {
	if len(lines) > n {
		lines = append(lines[:n-1], quote.Cut(strings.Join(lines[n-1:], " "), width-1))
	}
	for i, line := range lines {
		lines[i] = quote.Cut(line, n*width)
	}
	return lines
}
