package doc

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// With a title, the short form of a sheet has at most so many lines and columns.
const (
	SheetLines   = 20
	SheetColumns = 100
)

const (
	indent     = "  "
	labelWidth = len("operations  ")
	textWidth  = SheetColumns - len(indent) - labelWidth
)

// A Sheet is wrapped entries, which compete for the lines of its short form.
type Sheet []Entry

// An Entry is a sentence beside a label. It may end with a list.
type Entry struct {
	Label string
	Lead  string
	Items []string // the list, with the most important item first
	Sep   string   // the text between two items; "" is a comma

	Unlisted int // the number of further items, which the report does not have

	// Ranks has the priority of each line that the entry may take in the short form. Lines of a lower rank get
	// the room first.
	Ranks []int
}

// text returns the entry with its first n items.
func (e Entry) text(n int) string {
	items := e.Items[:n:n]
	if more := len(e.Items) - n + e.Unlisted; more > 0 {
		items = append(items, fmt.Sprintf("and %d more", more))
	}
	return quote.Line(e.Lead + strings.Join(items, cmp.Or(e.Sep, ", ")))
}

func (e Entry) whole() string { return e.text(len(e.Items)) }

// fit returns as much of the entry as some lines hold.
func (e Entry) fit(lines, width int) []string {
	text := wrap(e.whole(), width)
	for n := min(len(e.Items)-1, lines*width/len("a, ")); n > 0 && len(text) > lines; n-- {
		text = wrap(e.text(n), width)
	}
	return firstLines(lines, text, width)
}

// Short returns the entries as text that leaves one of [SheetLines] for a title.
func (s Sheet) Short() string {
	type claim struct{ entry, rank int }
	var claims []claim
	for i, e := range s {
		for _, rank := range ordered.Head(e.Ranks, len(wrap(e.whole(), textWidth))) {
			claims = append(claims, claim{i, rank})
		}
	}
	slices.SortStableFunc(claims, ordered.By(func(x claim) int { return x.rank }))
	lines := make([]int, len(s))
	for _, c := range ordered.Head(claims, SheetLines-1) {
		lines[c.entry]++
	}
	return s.format(func(i int) []string {
		if lines[i] == 0 {
			return nil
		}
		return s[i].fit(lines[i], textWidth)
	})
}

// Long returns the whole entries as text.
func (s Sheet) Long() string {
	return s.format(func(i int) []string { return wrap(s[i].whole(), textWidth) })
}

// Within returns the entries as text of some columns, in at most so many lines each.
func (s Sheet) Within(columns, lines int) string {
	return s.format(func(i int) []string { return s[i].fit(lines, max(columns-len(indent)-labelWidth, labelWidth)) })
}

// format sets the lines of each entry beside its label, which it does not repeat.
func (s Sheet) format(linesOf func(entry int) []string) string {
	var b strings.Builder
	last := ""
	for i, e := range s {
		for _, line := range linesOf(i) {
			fmt.Fprintf(&b, "%s%-*s%s\n", indent, labelWidth, unlessRepeated(&last, e.Label), line)
		}
	}
	return b.String()
}

// All returns the label and the whole text of each entry. A label that is that of the entry before is empty.
func (s Sheet) All() iter.Seq2[string, string] {
	return func(yield func(label, text string) bool) {
		last := ""
		for _, e := range s {
			if !yield(unlessRepeated(&last, e.Label), e.whole()) {
				return
			}
		}
	}
}

func unlessRepeated(last *string, label string) string {
	if *last == label {
		return ""
	}
	*last = label
	return label
}
