package coverpage

import "github.com/ijongo/ijongo/internal/cover"

// An automatic cross can have 100,000 bins. These limits keep the page small.
const (
	maxCrossHoles   = 200  // holes of a cross that are listed
	maxCrossSquares = 2000 // squares of the largest heat map
)

// A cross is an automatic cross as the template shows it.
type cross struct {
	cover.CrossTotal
	Points  [2]string
	Listed  []cover.CrossHole
	LeftOut int // holes that are not listed

	// The heat map is empty if it would be too large.
	Columns []string
	Rows    []gridRow
}

func newCross(c cover.Cross) *cross {
	holes := cover.HolesOf(c)
	listed := min(len(holes), maxCrossHoles)
	shown := &cross{CrossTotal: cover.TotalOf(c), Points: c.Points, Listed: holes[:listed], LeftOut: len(holes) - listed}
	if columns, index := cover.ColumnsOf(c); len(columns)*len(c.Rows) <= maxCrossSquares {
		shown.Columns, shown.Rows = columns, crossRows(c, index)
	}
	return shown
}

// Percent returns the percentage of the bins that are hit.
func (c *cross) Percent() float64 { return 100 * float64(c.Hit) / float64(max(1, c.Bins)) }

// Folded reports whether the list of holes is too long to be shown without a click.
func (c *cross) Folded() bool { return len(c.Listed) > loose }

// crossRows returns the heat map of a cross, given the index of each column.
func crossRows(c cover.Cross, columns map[string]int) (rows []gridRow) {
	var shades scale
	for _, row := range c.Rows {
		for _, b := range row.Bins {
			shades.add(b.Hits)
		}
	}
	for _, row := range c.Rows {
		squares := make([]square, len(columns))
		for _, b := range row.Bins {
			s := square{State: covered, Level: shades.level(b.Hits), Text: short(b.Hits)}
			if b.Hits == 0 {
				s.State = hole
			}
			if b.GivenUp {
				s.Text = "✕"
			}
			squares[columns[b.Column]] = s
		}
		rows = append(rows, gridRow{row.Name, squares})
	}
	return rows
}
