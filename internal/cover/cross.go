package cover

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cross is an automatic cross: one that the search of a cluster has made, and nobody has declared.
// Its rows and columns are those that the search has learned so far, so it is part of no [Score].
type Cross = wire.Cross

// AddCrosses adds the counts of some crosses to those of the profile, and sorts the rows. It matches
// crosses, rows and columns by name, and keeps no reference to its argument.
func (p *Profile) AddCrosses(crosses []Cross) {
	counts.Add(&p.Crosses, &crosses)
	for _, c := range p.Crosses {
		slices.SortFunc(c.Rows, ordered.By(func(a wire.CrossRow) string { return a.Name }))
		for _, row := range c.Rows {
			for k, b := range row.Bins {
				row.Bins[k].GivenUp = b.GivenUp && b.Hits == 0
			}
		}
	}
}

// A CrossTotal counts the bins of an automatic cross, or of several.
type CrossTotal struct {
	Name    string `json:",omitempty"` // of the cross; empty for a sum
	Bins    int
	Hit     int // bins with a hit
	GivenUp int // holes that a search has given up
}

// Holes returns the number of bins without a hit.
func (t CrossTotal) Holes() int { return t.Bins - t.Hit }

// TotalOf counts the bins of a cross.
func TotalOf(c Cross) CrossTotal {
	t := CrossTotal{Name: c.Name}
	for _, row := range c.Rows {
		t.Bins += len(row.Bins)
		for _, b := range row.Bins {
			if b.Hits > 0 {
				t.Hit++
			} else if b.GivenUp {
				t.GivenUp++
			}
		}
	}
	return t
}

// CrossTotals counts the bins of each automatic cross.
func (p *Profile) CrossTotals() []CrossTotal {
	return ordered.Map(p.Crosses, TotalOf)
}

// SumTotals adds up the totals of several crosses.
func SumTotals(totals []CrossTotal) (sum CrossTotal) {
	for _, t := range totals {
		sum.Bins += t.Bins
		sum.Hit += t.Hit
		sum.GivenUp += t.GivenUp
	}
	return sum
}

// A CrossChange is a bin of an automatic cross that only one of two profiles has hit.
type CrossChange struct {
	Change             string // Lost or Gained
	Cross, Row, Column string
	Was, Is            uint64 // hits
}

// DiffCrosses lists the bins of automatic crosses that are lost, and then those that are gained. A
// bin that a search has not learned counts as a hole, so no bin is new or gone.
func DiffCrosses(from, to *Profile) (list []CrossChange) {
	for _, b := range hitOnlyIn(from, to) {
		list = append(list, CrossChange{Lost, b.cross, b.row, b.column, b.hits, 0})
	}
	for _, b := range hitOnlyIn(to, from) {
		list = append(list, CrossChange{Gained, b.cross, b.row, b.column, 0, b.hits})
	}
	return list
}

// A crossPlace identifies a bin among those of all automatic crosses.
type crossPlace struct{ cross, row, column string }

// A hitBin is a bin of an automatic cross that has hits.
type hitBin struct {
	crossPlace
	hits uint64
}

// hitBins lists the bins of all automatic crosses that have hits.
func (p *Profile) hitBins() (list []hitBin) {
	for _, c := range p.Crosses {
		for _, row := range c.Rows {
			for _, b := range row.Bins {
				if b.Hits > 0 {
					list = append(list, hitBin{crossPlace{c.Name, row.Name, b.Column}, b.Hits})
				}
			}
		}
	}
	return list
}

// hitOnlyIn lists the bins that have hits in p and none in other.
func hitOnlyIn(p, other *Profile) []hitBin {
	inOther := make(map[crossPlace]bool)
	for _, b := range other.hitBins() {
		inOther[b.crossPlace] = true
	}
	return slices.DeleteFunc(p.hitBins(), func(b hitBin) bool { return inOther[b.crossPlace] })
}
