package figure

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// A table is Markdown whose columns are aligned on a terminal too.
type table struct {
	title string // a paragraph
	rows  [][]string
}

func newTable(title string, columns ...string) *table { return &table{title, [][]string{columns}} }

func (t *table) row(cells ...any) {
	var row []string
	for _, c := range cells {
		row = append(row, strings.ReplaceAll(quote.Line(fmt.Sprint(c)), "|", `\|`))
	}
	t.rows = append(t.rows, row)
}

// String returns "" for a table without rows.
func (t *table) String() string {
	if len(t.rows) == 1 {
		return ""
	}
	widths := make([]int, len(t.rows[0]))
	for _, row := range t.rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	var b strings.Builder
	b.WriteString(t.title + "\n\n")
	for n, row := range t.rows {
		for i, cell := range row {
			fmt.Fprintf(&b, "| %-*s ", widths[i], cell)
		}
		b.WriteString("|\n")
		if n == 0 {
			for _, width := range widths {
				b.WriteString("|" + strings.Repeat("-", width+2))
			}
			b.WriteString("|\n")
		}
	}
	return b.String()
}
