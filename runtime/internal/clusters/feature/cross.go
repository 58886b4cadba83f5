//go:build go1.27

package feature

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cross counts the tries and hits of pairs. Its rows and bins grow with what the search learns.
type Cross struct {
	Name     string
	Points   [2]string // what its rows and its columns are
	Patience uint8     // the misses after which the search gives up on a hole
	Part     Part

	rows    []*Row
	named   map[string]*Row
	earlier map[[2]string]bool // by row and column: the bins of earlier searches, and whether each is closed for good
}

// A Part is the rows of a cross that one worker of one shard tries first. The zero value has all rows.
type Part struct{ Shard, Shards, Worker, Workers int }

func (p Part) has(row string) bool {
	isOwn := func(salt uint64, index, of int) bool {
		return of == 0 || probe.HashUint(salt, monitor.Key(row))%uint64(of) == uint64(index)
	}
	return isOwn(1, p.Shard, p.Shards) && isOwn(2, p.Worker, p.Workers)
}

// Resume takes the counts of earlier searches. It has to be called before the cross has a bin.
func (c *Cross) Resume(earlier wire.Cross) {
	c.earlier = map[[2]string]bool{}
	for _, r := range earlier.Rows {
		for _, b := range r.Bins {
			c.earlier[[2]string{r.Name, b.Column}] = b.Hits > 0 || b.GivenUp && b.Tries > 0
		}
	}
}

// GiveUpLeft gives up the holes of earlier searches that this one has not come across.
func (c *Cross) GiveUpLeft() {
	for name, closed := range c.earlier {
		row := c.Row(name[0])
		if !closed && !row.foreign && row.Find(name[1]) == nil {
			row.Bin(name[1]).misses = c.Patience
		}
	}
}

// A Row has a bin for each of its columns.
type Row struct {
	Name   string
	Hidden bool // reports and totals leave it out
	Bins   []*Bin

	cross   *Cross
	named   map[string]*Bin
	lost    bool // no run is known to lead to it, so its holes are given up once no other bin is open
	foreign bool // it is in the part of another worker
}

// Row returns the row with a name, which it adds if need be.
func (c *Cross) Row(name string) *Row {
	if c.named == nil {
		c.named = map[string]*Row{}
	}
	if c.named[name] == nil {
		c.named[name] = &Row{Name: name, cross: c, named: map[string]*Bin{}, foreign: !c.Part.has(name)}
		c.rows = append(c.rows, c.named[name])
	}
	return c.named[name]
}

// Bin returns the bin of a column, which it adds if need be.
func (r *Row) Bin(column string) *Bin {
	b := r.named[column]
	if b == nil {
		b = &Bin{Column: column, row: r, earlier: r.cross.earlier[[2]string{r.Name, column}]}
		r.named[column], r.Bins = b, append(r.Bins, b)
	}
	return b
}

// Find returns the bin of a column, or nil. The row may be nil.
func (r *Row) Find(column string) *Bin {
	if r == nil {
		return nil
	}
	return r.named[column]
}

// Need returns the mean need of the row's bins. The row may be nil.
func (r *Row) Need() (need float64) {
	for i := 0; r != nil && i < len(r.Bins); i++ {
		need += r.Bins[i].Need() / float64(len(r.Bins))
	}
	return need
}

// Miss notes that the search has aimed for the row in vain. The row may be nil.
func (r *Row) Miss() {
	for i := 0; r != nil && i < len(r.Bins); i++ {
		r.Bins[i].Miss()
	}
}

// A Bin counts the tries of one pair, and those of them that have had an effect. It is a hole while it
// has no hits.
type Bin struct {
	Column      string
	Tries, Hits uint32
	Pending     bool // the current run has tried it, and its checks are still to come

	misses  uint8
	earlier bool // an earlier search has hit it, or has tried it and given it up
	row     *Row
}

// Open reports whether the bin is a hole that the search still aims for. The bin may be nil.
func (b *Bin) Open() bool {
	return b != nil && b.Hits == 0 && !b.earlier && !b.row.lost && b.misses != b.row.cross.Patience
}

// foreignNeed is that of an open bin of another worker, which may never get there.
const foreignNeed = 1e-4

// Need returns how much a bin needs a try: 1 before the first, less with each miss, and 0 unless it is open.
// The bin may be nil.
func (b *Bin) Need() float64 {
	switch {
	case !b.Open() || b.Pending:
		return 0
	case b.row.foreign:
		return foreignNeed
	}
	return 1 / (1 + 4*float64(b.misses)/float64(b.row.cross.Patience))
}

// Count counts a try that the search has made in passing, and so does not take for a miss.
func (b *Bin) Count(hit bool) {
	b.Tries++
	if hit {
		b.Hits++
	}
}

// Miss notes that the search has aimed for the bin, which is a miss if it is still open.
func (b *Bin) Miss() {
	b.Pending = false
	if b.Open() {
		b.misses++
	}
}

// Try counts a try that the search has aimed for.
func (b *Bin) Try(hit bool) {
	b.Count(hit)
	b.Miss()
}

// Progress returns how many bins the worker's part has, and how many of them are open.
func (c *Cross) Progress() (bins, open int) {
	for _, r := range c.rows {
		for i := 0; i < len(r.Bins) && !r.Hidden && !r.foreign; i++ {
			bins++
			if r.Bins[i].Open() {
				open++
			}
		}
	}
	return bins, open
}

// Describe returns the cross for a report.
func (c *Cross) Describe() wire.Cross {
	d := wire.Cross{Name: c.Name, Points: c.Points}
	_, open := c.Progress()
	for _, r := range c.rows {
		row := wire.CrossRow{Name: r.Name}
		for _, b := range r.Bins {
			givenUp := b.Hits == 0 && (b.misses == c.Patience || r.lost && open == 0)
			row.Bins = append(row.Bins, wire.CrossBin{Column: b.Column, Hits: uint64(b.Hits), Tries: uint64(b.Tries), GivenUp: givenUp})
		}
		if len(row.Bins) > 0 && !r.Hidden {
			d.Rows = append(d.Rows, row)
		}
	}
	return d
}
