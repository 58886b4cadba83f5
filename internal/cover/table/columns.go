package table

import (
	"io"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A grid prints rows in columns. A row with a single entry is a heading and does
// not change the width of the columns.
type grid struct {
	right map[int]bool // columns that are aligned to the right
	rows  [][]string
}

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

// gap stands between columns.
const gap = "  "

func (g *grid) String() string {
	width := make(map[int]int)
	for _, row := range g.rows {
		for k, c := range row {
			if len(row) > 1 {
				width[k] = max(width[k], utf8.RuneCountInString(c))
			}
		}
	}
	var b strings.Builder
	for _, row := range g.rows {
		line := ""
		for k, c := range row {
			fill := strings.Repeat(" ", max(0, width[k]-utf8.RuneCountInString(c)))
			if g.right[k] {
				line += fill + c + gap
			} else {
				line += c + fill + gap
			}
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return b.String()
}

func (g *grid) write(w io.Writer) error {
	_, err := io.WriteString(w, g.String())
	return err
}
