//go:build go1.27

package wire

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
)

// A Cross is a table of situations that the search of a cluster tries to reach, though nobody has
// written it: for example each operation with each value of its arguments.
type Cross struct {
	Name   string    `sum:"key"`  // an identifier, such as "arguments"
	Points [2]string `sum:"last"` // what its rows and its columns are, such as "operation" and "argument"
	Rows   []CrossRow
}

// A CrossRow has the bins of one value of the first point. Rows need not have the same columns, and
// both grow while the search learns which bins there are.
type CrossRow struct {
	Name string `sum:"key"`
	Bins []CrossBin
}

// A CrossBin is one situation. It is a hole while it has no hits.
type CrossBin struct {
	Column  string `sum:"key"`
	Hits    uint64 // tries that have had an effect: for a call, it has succeeded
	Tries   uint64
	GivenUp bool // it is a hole after so many tries that the search no longer aims for it
}

// Add adds the counts of the same bin in another search. One hit in any search closes a hole, even
// if another search has given it up.
func (b *CrossBin) Add(other CrossBin) {
	other.Column = b.Column
	counts.Add(b, &other)
	b.GivenUp = b.GivenUp && b.Hits == 0
}

// A packedCross is the JSON of a Cross, in messages and in profiles. It names each column once,
// because a cross can have 100,000 bins.
type packedCross struct {
	Name    string
	Points  [2]string
	Columns []string
	Rows    []packedRow
}

// A packedRow has one element in At, Hits and Tries for each bin of a row.
type packedRow struct {
	Name        string
	At          []int // the index of the bin's column
	Hits, Tries []uint64
	GivenUp     []int `json:",omitempty"` // the indexes in At of the bins that are given up
}

// MarshalJSON returns the cross in a form that takes about 8 bytes for a bin.
func (c Cross) MarshalJSON() ([]byte, error) {
	packed := packedCross{Name: c.Name, Points: c.Points, Rows: make([]packedRow, len(c.Rows))}
	columns := make(map[string]int)
	for r, row := range c.Rows {
		n := len(row.Bins)
		to := packedRow{Name: row.Name, At: make([]int, n), Hits: make([]uint64, n), Tries: make([]uint64, n)}
		for k, b := range row.Bins {
			at, known := columns[b.Column]
			if !known {
				at = len(packed.Columns)
				columns[b.Column], packed.Columns = at, append(packed.Columns, b.Column)
			}
			to.At[k], to.Hits[k], to.Tries[k] = at, b.Hits, b.Tries
			if b.GivenUp {
				to.GivenUp = append(to.GivenUp, k)
			}
		}
		packed.Rows[r] = to
	}
	return json.Marshal(packed)
}

// UnmarshalJSON reads what MarshalJSON has written.
func (c *Cross) UnmarshalJSON(text []byte) error {
	var packed packedCross
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&packed); err != nil {
		return err
	}
	*c = Cross{Name: packed.Name, Points: packed.Points, Rows: make([]CrossRow, len(packed.Rows))}
	for r, row := range packed.Rows {
		bins, err := row.unpack(packed.Columns)
		if err != nil {
			return fmt.Errorf("cross %q, row %q: %w", c.Name, row.Name, err)
		}
		c.Rows[r] = CrossRow{Name: row.Name, Bins: bins}
	}
	return nil
}

// unpack returns the bins of the row, given the columns of its cross.
func (r packedRow) unpack(columns []string) ([]CrossBin, error) {
	if len(r.Hits) != len(r.At) || len(r.Tries) != len(r.At) {
		return nil, fmt.Errorf("the lengths of At, Hits and Tries are %d, %d and %d (write one number in each for every bin)",
			len(r.At), len(r.Hits), len(r.Tries))
	}
	bins := make([]CrossBin, len(r.At))
	for k, at := range r.At {
		if at < 0 || at >= len(columns) {
			return nil, fmt.Errorf("%d in At is no index of Columns (the length of Columns is %d)", at, len(columns))
		}
		bins[k] = CrossBin{Column: columns[at], Hits: r.Hits[k], Tries: r.Tries[k]}
	}
	for _, k := range r.GivenUp {
		if k < 0 || k >= len(bins) {
			return nil, fmt.Errorf("%d in GivenUp is no index of At (the length of At is %d)", k, len(bins))
		}
		bins[k].GivenUp = true
	}
	return bins, nil
}
