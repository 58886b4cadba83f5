//go:build go1.27

package feature

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Grid is the wanted bins of an item by their coordinates. It has an axis for each point of a cross, two for
// transitions, and one for any other item.
type Grid struct {
	sizes []int
	at    map[string][]int // by the name of a bin
	open  map[int]bool     // the holes, by their index
	pairs map[[4]int]bool  // two axes with their values, which some bin that is hit has together
	hits  int
}

// NewGrid returns the grid of an item, with no bin hit.
func NewGrid(item *probe.Item) *Grid {
	g := &Grid{at: map[string][]int{}, open: map[int]bool{}, pairs: map[[4]int]bool{}}
	for _, axis := range item.Axes {
		g.sizes = append(g.sizes, len(axis.Bins))
	}
	if g.sizes == nil {
		g.sizes = []int{len(item.Bins)}
	}
	for i, bin := range item.Bins {
		if len(item.Axes) == 0 {
			bin.At = []int{i}
		}
		if bin.Kind == probe.Wanted && bin.At != nil {
			g.at[bin.Name], g.open[g.index(bin.At)] = bin.At, true
		}
	}
	return g
}

func (g *Grid) index(at []int) (index int) {
	for axis, value := range at {
		index = index*g.sizes[axis] + value
	}
	return index
}

// hit closes the hole of a bin, and returns its coordinates. Those are nil if the grid is, or lacks the bin.
func (g *Grid) hit(bin string) []int {
	if g == nil || g.at[bin] == nil {
		return nil
	}
	at := g.at[bin]
	delete(g.open, g.index(at))
	for a := range at {
		for b := range at {
			g.pairs[[4]int{a, at[a], b, at[b]}] = true
		}
	}
	g.hits++
	return at
}

// holesAlong counts the holes that differ from a bin only on one axis. Users seldom exclude the bins that cannot
// be hit, so a hole counts less for each pair of its values that no run has had. It also counts less the
// further away it is.
func (g *Grid) holesAlong(from []int, axis int) (holes float64) {
	const unseenPair = 0.5
	at := slices.Clone(from)
	for value := range g.sizes[axis] {
		at[axis] = value
		if !g.open[g.index(at)] {
			continue
		}
		distance := float64(value - from[axis])
		share := 1 / (distance * distance)
		for other := range at {
			if !g.pairs[[4]int{axis, value, other, at[other]}] {
				share *= unseenPair
			}
		}
		holes += share
	}
	return holes
}

// A cell is the place of a state in the grid of its topic.
type cell struct {
	at    []int     // nil if it has none
	holes []float64 // along each axis
	asOf  int       // the hits of the grid when those were counted
}

// Holes returns for each point of a bin about how many holes differ from the bin only in that point. It returns
// nil for any other feature. The caller must not change the list.
func (f *Feature) Holes() []float64 {
	if f.at != nil && f.asOf != f.Topic.Grid.hits {
		f.holes, f.asOf = f.holes[:0], f.Topic.Grid.hits
		for axis := range f.at {
			f.holes = append(f.holes, f.Topic.Grid.holesAlong(f.at, axis))
		}
	}
	return f.holes
}

// DiffersIn returns the only point in which two bins of one item differ, or -1 if they are no such neighbors.
func (f *Feature) DiffersIn(other *Feature) (point int) {
	point = -1
	for axis := 0; f.Topic == other.Topic && axis < len(f.at) && axis < len(other.at); axis++ {
		switch {
		case f.at[axis] == other.at[axis]:
		case point >= 0:
			return -1
		default:
			point = axis
		}
	}
	return point
}
