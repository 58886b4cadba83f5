package table

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"text/tabwriter"
	"unicode"
)

// A grid prints rows in columns. A row with a single entry is a heading, below which the columns are aligned again.
type grid struct{ rows [][]string }

func (g *grid) row(entries ...string) {
	for k, e := range entries {
		entries[k] = oneLine(e)
	}
	g.rows = append(g.rows, entries)
}

// oneLine replaces the line breaks of an expression.
func oneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, s)
}

// alignRight pads the entries of a column to one width, since package tabwriter aligns all columns alike.
func (g *grid) alignRight(column int) {
	width := 0
	for _, row := range g.rows {
		width = max(width, len(row[column]))
	}
	for _, row := range g.rows {
		row[column] = fmt.Sprintf("%*s", width, row[column])
	}
}

var trailingSpaces = regexp.MustCompile(`(?m) +$`)

func (g *grid) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range g.rows {
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	w.Flush() // a strings.Builder takes all
	return trailingSpaces.ReplaceAllString(b.String(), "")
}

func (g *grid) write(w io.Writer) error {
	_, err := io.WriteString(w, g.String())
	return err
}
