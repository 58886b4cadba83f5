package coverpage

import (
	"github.com/ijongo/ijongo/internal/cover"
)

// A grid is a heat map of two axes of a cross. If the cross has more axes, a square
// stands for all bins with these two coordinates, and shows how many are covered.
type grid struct {
	Axes   []cover.Axis
	Rows   []gridRow
	Folded bool
	Cube   *cube // for the script: all bins with their coordinates
	Large  bool  // too large to be shown as a table
}

// Caption names the axes.
func (g *grid) Caption() string {
	down, across := g.Axes[0].Name, g.Axes[1].Name
	switch {
	case g.Folded:
		return down + " (down) by " + across + " (across); the other axes are folded: covered of all"
	case down == "from" && across == "to":
		return "from (down) to (across); hits, stronger for more"
	}
	return down + " (down) by " + across + " (across); hits, stronger for more"
}

type gridRow struct {
	Name    string
	Squares []square
}

// A square is one place of a grid.
type square struct {
	State string // of the bin, "part" if some of several are covered, "" if there is no bin
	Level int
	Text  string
	bins  []*bin
}

// A cube has the bins of a cross for the script.
type cube struct {
	Axes   []axis   `json:"axes"`
	At     []int    `json:"at"`     // coordinates, bin after bin
	Rows   []int    `json:"rows"`   // number of the bin in its item
	Hits   []uint64 `json:"hits"`   //
	States []string `json:"states"` // one letter each
	Levels []int    `json:"levels"` // the shades
}

type axis struct {
	Name string   `json:"name"`
	Bins []string `json:"bins"`
}

// maxCells is the largest heat map that is a table.
const maxCells = 1 << 14

// newGrid returns the heat map of the first two axes of an item, or nil if no bin
// has a place on them.
func newGrid(i *item) *grid {
	axes := i.Axes
	if len(axes) < 2 {
		return nil
	}
	g := &grid{Axes: axes, Folded: len(axes) > 2, Cube: new(cube)}
	for _, a := range axes {
		g.Cube.Axes = append(g.Cube.Axes, axis(a))
	}
	for _, b := range i.Rows {
		if len(b.At) > 0 {
			g.Cube.add(b)
		}
	}
	if len(g.Cube.Rows) == 0 {
		return nil
	}
	if g.Large = len(axes[0].Bins)*len(axes[1].Bins) > maxCells; !g.Large {
		g.fill(i)
	}
	return g
}

func (c *cube) add(b *bin) {
	c.At = append(c.At, b.At...)
	c.Rows = append(c.Rows, b.N)
	c.Hits = append(c.Hits, b.Hits)
	c.States = append(c.States, b.State[:1])
	c.Levels = append(c.Levels, b.Level)
}

func (g *grid) fill(i *item) {
	g.Rows = make([]gridRow, len(g.Axes[0].Bins))
	for r, name := range g.Axes[0].Bins {
		g.Rows[r] = gridRow{name, make([]square, len(g.Axes[1].Bins))}
	}
	for _, b := range i.Rows {
		if len(b.At) > 0 {
			c := &g.Rows[b.At[0]].Squares[b.At[1]]
			c.bins = append(c.bins, b)
		}
	}
	for r := range g.Rows {
		for k := range g.Rows[r].Squares {
			g.Rows[r].Squares[k].show(g.Folded)
		}
	}
}

// show computes the look of the square. A folded one shows how many of its wanted bins are covered.
func (c *square) show(folded bool) {
	if len(c.bins) == 0 {
		return
	}
	if !folded {
		b := c.bins[0]
		c.State, c.Level, c.Text = b.State, b.Level, short(b.Hits)
		return
	}
	wanted, met := 0, 0
	for _, b := range c.bins {
		switch b.State {
		case breached:
			c.State, c.Text = breached, short(b.Hits)
			return
		case covered:
			met++
			wanted++
		case hole:
			wanted++
		}
	}
	switch {
	case wanted == 0:
		c.State = c.bins[0].State
		return
	case met == 0:
		c.State = hole
	case met == wanted:
		c.State, c.Level = covered, levels
	default:
		c.State, c.Level = "part", 1+met*(levels-1)/wanted
	}
	c.Text = count(met) + "/" + count(wanted)
}
