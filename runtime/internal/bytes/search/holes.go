//go:build go1.27

package search

import (
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An item is what a search towards holes needs of a cross, transitions or a
// sequence. Its bins are numbered from 0.
type item struct {
	id      probe.ID // of the notes about it
	kind    string
	first   int // number of its first bin in the program
	weight  int
	atLeast uint64

	places [][]int // of a cross: the coordinates of each bin; of transitions: the steps
	holes  []int32 // bins that are goals and not covered
	cells  []int32 // bins to which the archive knows the way

	moves map[coordinate]*moves // of a cross
	last  firstHit              // from which the next move may begin
}

func newItem(n int, declared *probe.Item) item {
	i := item{
		id: probe.FirstItem + probe.ID(n), kind: declared.Kind, first: declared.First,
		weight: max(declared.Weight, 1), atLeast: uint64(max(declared.AtLeast, 1)),
	}
	switch i.kind {
	case "cross":
		i.moves = make(map[coordinate]*moves)
		for _, b := range declared.Bins {
			i.places = append(i.places, b.At)
		}
	case "trans":
		i.places = steps(declared.Bins)
	}
	return i
}

// steps numbers the states of transitions by their names, because longer paths have
// nothing else: with "A=>B" and "B=>C" the steps are 0 1 and 1 2.
func steps(bins []probe.Bin) [][]int {
	number := make(map[string]int)
	out := make([][]int, len(bins))
	for k, b := range bins {
		for name := range strings.SplitSeq(b.Name, "=>") {
			name = strings.TrimSpace(name)
			if at := strings.IndexByte(name, '['); at > 0 {
				name = name[:at] // a repetition
			}
			if _, ok := number[name]; !ok {
				number[name] = len(number)
			}
			out[k] = append(out[k], number[name])
		}
	}
	return out
}

// apart is a distance between bins that have nothing in common.
const apart = 1 << 16

// distance is how far one bin is from another one, for a search that is there.
//   - cross: the number of coordinates that differ;
//   - transitions: twice the number of steps that are left when the end of one is
//     the beginning of the other, as that of A=>B is of B=>C; one that only passed
//     the first state is a little farther than all steps;
//   - sequence: the number of events that are left.
func (i *item) distance(to, from int32) int {
	switch i.kind {
	case "cross":
		return unlike(i.places[to], i.places[from])
	case "trans":
		return remaining(i.places[to], i.places[from])
	}
	if from > to {
		return apart
	}
	return int(to - from)
}

func unlike(to, from []int) (n int) {
	for k := range to {
		if to[k] != from[k] {
			n++
		}
	}
	if n == len(to) {
		return apart
	}
	return n
}

func remaining(to, from []int) int {
	for n := min(len(to), len(from)); n > 0; n-- {
		if slices.Equal(to[:n], from[len(from)-n:]) {
			return 2 * (len(to) - n)
		}
	}
	if slices.Contains(from, to[0]) {
		return 2*len(to) - 1
	}
	return apart
}

const (
	holeDraws = 4    // holes drawn before a search goes somewhere else
	nearCells = 1024 // cells of an item that are looked at for a burst
)

// towards draws a hole of some item, and returns a cell near to it; nil if there are no
// holes, or no cells near to those that were drawn.
func (a *archive) towards(r *mutate.RNG) (near *cell, of *item, hole int32) {
	for range holeDraws {
		i := a.items.drawItem(r)
		if i == nil {
			break
		}
		hole = i.holes[r.Intn(len(i.holes))]
		if c := a.nearest(r, i, hole); c != nil {
			c.picks++
			return c, i, hole
		}
	}
	return nil, nil, 0
}

// drawItem draws the item of a hole: each hole counts as its item's weight.
func (l *items) drawItem(r *mutate.RNG) *item {
	total := 0
	for _, n := range l.situations {
		total += l.draws(&l.all[n])
	}
	if total == 0 {
		return nil
	}
	at := r.Intn(total)
	for _, n := range l.situations {
		if at -= l.draws(&l.all[n]); at < 0 {
			return &l.all[n]
		}
	}
	return nil
}

func (l *items) draws(i *item) int {
	if len(i.cells) == 0 || l.notes.Muted(i.id) {
		return 0
	}
	return i.weight * len(i.holes)
}

// cellsOf visits the cells of an item from which a run can go on. Of very many it visits some.
func (a *archive) cellsOf(r *mutate.RNG, i *item, visit func(bin int32, c *cell)) {
	from := r.Intn(len(i.cells))
	for n := 0; n < len(i.cells) && n < nearCells; n++ {
		bin := i.cells[(from+n)%len(i.cells)]
		if at := a.index[binElements+i.first+int(bin)]; at != barred && a.cells[at-1].events <= a.limit {
			visit(bin, &a.cells[at-1])
		}
	}
}

// nearest is the cell of the item with the least rank times the square of its
// distance to the hole.
func (a *archive) nearest(r *mutate.RNG, i *item, hole int32) (best *cell) {
	least := math.Inf(1)
	a.cellsOf(r, i, func(bin int32, c *cell) {
		d := i.distance(hole, bin)
		if d == apart {
			return
		}
		if worth := a.rank(c) * float64((d+1)*(d+1)); worth < least {
			best, least = c, worth
		}
	})
	return best
}
