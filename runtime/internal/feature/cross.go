package feature

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A Cross counts the tries and hits of pairs. Its rows and columns grow with what the search learns.
type Cross struct {
	Name    string
	Points  [2]string // what its rows and its columns are
	Columns Columns   // of the rows that have none of their own
	rows    []*Row
}

// Columns give numbers to the names of columns. The zero value has none.
type Columns struct {
	names   []string
	numbers map[string]int
}

// Of returns the number of a column, which it adds if need be.
func (c *Columns) Of(name string) int {
	n, ok := c.numbers[name]
	if !ok {
		if c.numbers == nil {
			c.numbers = map[string]int{}
		}
		n = len(c.names)
		c.names, c.numbers[name] = append(c.names, name), n
	}
	return n
}

// A Row has a bin for each column.
type Row struct {
	Name    string
	Columns *Columns
	bins    []Bin
}

// AddRow adds a row. Columns may be nil, for those of the cross.
func (c *Cross) AddRow(name string, columns *Columns) *Row {
	if columns == nil {
		columns = &c.Columns
	}
	r := &Row{Name: name, Columns: columns}
	c.rows = append(c.rows, r)
	return r
}

// A Bin counts the tries of one pair, and those of them that have had an effect. It is a hole while it
// has no hits.
type Bin struct{ Tries, Hits uint32 }

// enoughTries are those after which the search gives up on a hole.
const enoughTries = 16

// GivenUp reports whether the bin is a hole that resists.
func (b Bin) GivenUp() bool { return b.Hits == 0 && b.Tries >= enoughTries }

// Need returns how much a bin needs another try: 1 before the first, and less with each one that fails.
// It is 0 once the bin is hit or given up.
func (b Bin) Need() float64 {
	if b.Hits > 0 || b.GivenUp() {
		return 0
	}
	return 1 / (1 + float64(b.Tries)/4)
}

// Bin returns the bin of a column. The row may be nil.
func (r *Row) Bin(column int) Bin {
	if r == nil || column >= len(r.bins) {
		return Bin{}
	}
	return r.bins[column]
}

// Try counts a try of a column.
func (r *Row) Try(column int, hit bool) {
	for len(r.bins) <= column {
		r.bins = append(r.bins, Bin{})
	}
	r.bins[column].Tries++
	if hit {
		r.bins[column].Hits++
	}
}

// Tried returns the names of the columns that have a try in some row.
func (c *Cross) Tried() map[string]bool {
	tried := map[string]bool{}
	for _, r := range c.rows {
		for i, b := range r.bins {
			if b.Tries > 0 {
				tried[r.Columns.names[i]] = true
			}
		}
	}
	return tried
}

// Describe returns the cross for a report. It has the bins that have a try, and the others that are
// possible by a function.
func (c *Cross) Describe(possible func(row *Row, column string) bool) wire.Cross {
	d := wire.Cross{Name: c.Name, Points: c.Points}
	for _, r := range c.rows {
		row := wire.CrossRow{Name: r.Name}
		for i, column := range r.Columns.names {
			if b := r.Bin(i); b.Tries > 0 || possible(r, column) {
				row.Bins = append(row.Bins, wire.CrossBin{Column: column, Hits: uint64(b.Hits), Tries: uint64(b.Tries), GivenUp: b.GivenUp()})
			}
		}
		if len(row.Bins) > 0 {
			d.Rows = append(d.Rows, row)
		}
	}
	return d
}

// All returns the features of a kind. The caller must not change the list.
func (t *Table) All(k Kind) []*Feature { return t.kinds[k] }
