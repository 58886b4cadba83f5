package table

import (
	"fmt"
	"io"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
)

// Diff prints the bins, functions and percentages that changed from one profile to
// another.
func Diff(w io.Writer, from, to *cover.Profile) error {
	g := grid{}
	for _, c := range cover.Diff(from, to) {
		g.row(c.Kind, fmt.Sprintf("%s %s %s", PackageName(c.Item.Package), c.Item.Kind, c.Item.Title()), c.Item.Label(c.Bin), fmt.Sprintf("%d -> %d", c.Was, c.Is))
	}
	for _, f := range cover.DiffEdges(from, to) {
		kind := cover.Gained
		if f.Is < f.Was {
			kind = cover.Lost
		}
		g.row(kind, fmt.Sprintf("%s func %s", f.Package, f.Func), fmt.Sprintf("of %s", plural.Of(f.Of, "edge")), fmt.Sprintf("%d -> %d", f.Was, f.Is))
	}
	was, is := from.Score(), to.Score()
	wasEdges, isEdges := cover.EdgeScore(from.Edges), cover.EdgeScore(to.Edges)
	_, err := fmt.Fprintf(w, "%stotal %s -> %s, edges %s -> %s\n%s", &g,
		share(&was), share(&is), share(&wasEdges), share(&isEdges), crossDiff(from, to))
	return err
}

// Changes is the difference between two profiles in JSON.
type Changes struct {
	Was, Is Part
	Bins    []BinChange
	Funcs   []cover.FuncChange
	Crosses []cover.CrossChange `json:",omitempty"` // bins of automatic crosses
}

// A BinChange is a bin that changed.
type BinChange struct {
	Change, Package, Kind, Title, Key, Bin string

	Was, Is uint64 // hits
}

// NewChanges returns the changes from one profile to another.
func NewChanges(from, to *cover.Profile) *Changes {
	c := &Changes{Was: partOf(from.Items, from.Edges), Is: partOf(to.Items, to.Edges), Bins: []BinChange{}, Funcs: cover.DiffEdges(from, to)}
	c.Crosses = cover.DiffCrosses(from, to)
	for _, d := range cover.Diff(from, to) {
		c.Bins = append(c.Bins, BinChange{d.Kind, d.Item.Package, d.Item.Kind, d.Item.Title(), d.Item.Key, d.Bin.Name, d.Was, d.Is})
	}
	return c
}

// A Ranking has the picks out of a list of things: Names are their names, and What
// is what they are, such as "profile".
type Ranking struct {
	What  string
	Names []string
	Picks []cover.Pick
}

// Write prints the ranking.
func (r *Ranking) Write(w io.Writer) error {
	g := grid{}
	if len(r.Picks) > 0 {
		g.row("NEW", "COVERED", "SHARE", "NAME")
		all := r.Picks[len(r.Picks)-1].Covered
		for _, p := range r.Picks {
			g.row(fmt.Sprint(p.New), fmt.Sprint(p.Covered), Percent(100*float64(p.Covered)/float64(all)), r.Names[p.Set])
		}
		for column := range 3 {
			g.alignRight(column)
		}
	}
	_, err := fmt.Fprintf(w, "%s%d of %s cover all that these cover; chosen greedily, so that none of them can be left out, but fewer others might do\n",
		&g, len(r.Picks), plural.Of(len(r.Names), r.What))
	return err
}

// A Place is a pick in JSON.
type Place struct {
	Name         string
	New, Covered int
}

// List returns the picks.
func (r *Ranking) List() []Place {
	list := []Place{}
	for _, p := range r.Picks {
		list = append(list, Place{r.Names[p.Set], p.New, p.Covered})
	}
	return list
}
