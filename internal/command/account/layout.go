package account

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// With a title, the short form of an account has at most so many lines and columns.
const (
	Lines   = 20
	Columns = 100
)

const (
	indent     = "  "
	labelWidth = len("operations  ")
	textWidth  = Columns - len(indent) - labelWidth
)

// An Account is rows, in the order in which they are printed.
type Account []row

// A row is a sentence that may end with a list.
type row struct {
	label string
	lead  string
	items []string // the most important first
	sep   string   // between them; "" is a comma

	unlisted int // further items, which the report does not have

	// ranks has an element for each line that the row may take in the short form. Lines of a lower rank get
	// the room first.
	ranks []int
}

// text returns the row with its first n items.
func (r row) text(n int) string {
	items := r.items[:n:n]
	if more := len(r.items) - n + r.unlisted; more > 0 {
		items = append(items, fmt.Sprintf("and %d more", more))
	}
	return quote.Line(r.lead + strings.Join(items, cmp.Or(r.sep, ", ")))
}

// fit returns as much of the row as some lines hold.
func (r row) fit(lines int) []string {
	text := wrap(r.text(len(r.items)))
	for n := min(len(r.items)-1, lines*textWidth/len("a, ")); n > 0 && len(text) > lines; n-- {
		text = wrap(r.text(n))
	}
	if len(text) > lines {
		text[lines-1] = quote.Cut(strings.Join(text[lines-1:], " "), textWidth-1)
	}
	return text[:min(lines, len(text))]
}

// wrap breaks a text into lines: between items if that leaves a line more than half full, or else between words.
func wrap(text string) (lines []string) {
	for utf8.RuneCountInString(text) > textWidth {
		line := string([]rune(text)[:textWidth+1])
		end := strings.LastIndexByte(line, ' ')
		if item := max(strings.LastIndex(line, ", "), strings.LastIndex(line, "; ")); item > len(line)/2 {
			end = item + 1
		} else if end <= 0 {
			end = len(string([]rune(text)[:textWidth]))
		}
		lines, text = append(lines, text[:end]), strings.TrimLeft(text[end:], " ")
	}
	return append(lines, text)
}

// Short returns the rows as text that leaves one of [Lines] for a title.
func (a Account) Short() string {
	type claim struct{ row, rank int }
	var claims []claim
	for i, r := range a {
		for _, rank := range r.ranks[:min(len(r.ranks), len(wrap(r.text(len(r.items)))))] {
			claims = append(claims, claim{i, rank})
		}
	}
	slices.SortStableFunc(claims, func(x, y claim) int { return cmp.Compare(x.rank, y.rank) })
	lines := make([]int, len(a))
	for _, c := range claims[:min(len(claims), Lines-1)] {
		lines[c.row]++
	}
	return a.format(func(i int) []string {
		if lines[i] == 0 {
			return nil
		}
		return a[i].fit(lines[i])
	})
}

// Long returns the whole rows as text.
func (a Account) Long() string {
	return a.format(func(i int) []string { return wrap(a[i].text(len(a[i].items))) })
}

// format sets the lines of each row beside its label, which it does not repeat.
func (a Account) format(linesOf func(row int) []string) string {
	var b strings.Builder
	last := ""
	for i, r := range a {
		for _, line := range linesOf(i) {
			fmt.Fprintf(&b, "%s%-*s%s\n", indent, labelWidth, unlessRepeated(&last, r.label), line)
		}
	}
	return b.String()
}

// All returns the label and the whole text of each row. A label that is that of the row before is empty.
func (a Account) All() iter.Seq2[string, string] {
	return func(yield func(label, text string) bool) {
		last := ""
		for _, r := range a {
			if !yield(unlessRepeated(&last, r.label), r.text(len(r.items))) {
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
