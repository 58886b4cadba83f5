package cover

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A CrossHole is a bin of an automatic cross that has no hit, or a whole row or column of such bins.
type CrossHole struct {
	Text    string // a sentence that says what has never happened
	Row     string `json:",omitempty"` // empty for a whole column
	Column  string `json:",omitempty"` // empty for a whole row
	Bins    int
	GivenUp int    // of those bins
	Tries   uint64 // of all those bins
}

// Effort says what the search has done about the hole, such as "given up after 64 tries".
func (h CrossHole) Effort() string {
	text := plural.Of(h.Tries, "try")
	switch {
	case h.GivenUp == h.Bins && h.Tries == 0:
		text = "given up, as no run could try it"
	case h.GivenUp == h.Bins:
		text = "given up after " + text
	case h.GivenUp > 0:
		text = fmt.Sprintf("%d given up, %s", h.GivenUp, text)
	case h.Tries == 0:
		text = "not tried"
	}
	if h.Bins > 1 {
		text = plural.Of(h.Bins, "bin") + ", " + text
	}
	return text
}

// HolesOf lists the holes of an automatic cross, folded as [Item.Holes] folds those of a declared
// cross. Holes that are given up come first, then the widest, then those with the most tries.
func HolesOf(c Cross) (holes []CrossHole) {
	g := newCrossGrid(c)
	for _, h := range g.item.Holes() {
		for _, bins := range g.lines(h.Bins) {
			holes = append(holes, g.hole(bins))
		}
	}
	slices.SortStableFunc(holes, func(a, b CrossHole) int {
		return cmp.Or(cmp.Compare(min(b.GivenUp, 1), min(a.GivenUp, 1)), cmp.Compare(b.Bins, a.Bins), cmp.Compare(b.Tries, a.Tries))
	})
	return holes
}

// ColumnsOf returns the columns of all rows of an automatic cross, and the index of each in that list.
func ColumnsOf(c Cross) (names []string, index map[string]int) {
	index = make(map[string]int)
	for _, row := range c.Rows {
		for _, b := range row.Bins {
			if _, known := index[b.Column]; !known {
				index[b.Column], names = len(names), append(names, b.Column)
			}
		}
	}
	return names, index
}

// A crossGrid is an automatic cross in the form of a declared one.
type crossGrid struct {
	item    Item
	counts  []wire.CrossBin // of each bin of the item
	wording wording
}

func newCrossGrid(c Cross) *crossGrid {
	columns, index := ColumnsOf(c)
	rows, n := make([]string, len(c.Rows)), TotalOf(c).Bins
	g := &crossGrid{counts: make([]wire.CrossBin, 0, n), wording: cmp.Or(wordings[c.Name], plainWording)}
	g.item = Item{Kind: "cross", Axes: []Axis{{Name: c.Points[0], Bins: rows}, {Name: c.Points[1], Bins: columns}}, Bins: make([]Bin, 0, n)}
	for r, row := range c.Rows {
		rows[r] = row.Name
		g.counts = append(g.counts, row.Bins...)
		for _, b := range row.Bins {
			g.item.Bins = append(g.item.Bins, Bin{At: []int{r, index[b.Column]}, Hits: b.Hits})
		}
	}
	return g
}

func (g *crossGrid) row(bin int) string    { return g.item.Axes[0].Bins[g.item.Bins[bin].At[0]] }
func (g *crossGrid) column(bin int) string { return g.counts[bin].Column }

// lines divides the bins of a hole into parts that lie in one row or in one column. Only a cross
// without any hit has a hole that spans both, and its rows say more than one line would.
func (g *crossGrid) lines(bins []int) [][]int {
	if allSame(bins, g.column) {
		return [][]int{bins}
	}
	return ordered.Groups(bins, g.row)
}

// allSame reports whether the bins have the same row or column, whichever name returns.
func allSame(bins []int, name func(bin int) string) bool {
	return !slices.ContainsFunc(bins, func(k int) bool { return name(k) != name(bins[0]) })
}

// hole describes some bins of one row or of one column.
func (g *crossGrid) hole(bins []int) CrossHole {
	h := CrossHole{Row: g.row(bins[0]), Column: g.column(bins[0]), Bins: len(bins)}
	for _, k := range bins {
		h.Tries += g.counts[k].Tries
		if g.counts[k].GivenUp {
			h.GivenUp++
		}
	}
	format := g.wording.bin
	switch {
	case !allSame(bins, g.column):
		format, h.Column = g.wording.row, ""
	case !allSame(bins, g.row):
		format, h.Row = g.wording.column, ""
	}
	h.Text = fmt.Sprintf(format, h.Row, h.Column)
	return h
}

// A wording has the sentences for a hole of one bin, of a whole row and of a whole column. In each
// format, the first argument is the row and the second is the column.
type wording struct{ bin, row, column string }

// wordings has the sentences of each automatic cross, by its name.
var wordings = map[string]wording{
	"arguments": {
		"%[1]s has never succeeded with %[2]s",
		"%[1]s has never succeeded with any argument",
		"no operation has succeeded with %[2]s",
	},
	"situations": {
		"%[1]s has never succeeded with %[2]s",
		"%[1]s has never succeeded in any situation",
		"no operation has succeeded with %[2]s",
	},
	"pairs": {
		"%[2]s has never succeeded after %[1]s on the same object",
		"no operation has succeeded after %[1]s on the same object",
		"%[2]s has never succeeded after an operation on the same object",
	},
	"gaps": {
		"%[2]s has never succeeded during the gap in %[1]s",
		"no operation has succeeded during the gap in %[1]s",
		"%[2]s has never succeeded during any gap",
	},
	"changes": {
		"%[1]s is not checked with %[2]s",
		"%[1]s is not checked",
		"no change is checked with %[2]s",
	},
	"places": {
		"`%[2]s` is not checked in the state %[1]s",
		"no fault is checked in the state %[1]s",
		"`%[2]s` is not checked in any state",
	},
	"timers": {
		"no `%[2]s` is checked that outlasts the timers of %[1]s",
		"no outage is checked that outlasts the timers of %[1]s",
		"no `%[2]s` is checked that outlasts a timer",
	},
	"states": {
		"`%[2]s` has never had an effect in the state %[1]s",
		"no action has had an effect in the state %[1]s",
		"`%[2]s` has never had an effect in any state",
	},
}

// plainWording is for a cross that a newer runtime reports.
var plainWording = wording{
	"%[1]s has never been hit with %[2]s",
	"%[1]s has never been hit",
	"%[2]s has never been hit",
}
