package coverpage

import (
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An item is an item of the profile as the template shows it.
type item struct {
	*cover.Item
	N       int    // the anchor of the n-th is iN
	Link    string // anchor of its line of source, empty if it is not on the page
	Where   string // its position, as it is shown
	Wanted  int
	Covered int
	Percent float64
	Rows    []*bin
	Lookup  map[*cover.Bin]*bin
	Grid    *grid    // of a cross, or of transitions between two
	Diagram *diagram // of transitions
	Open    bool     // unfolded at first
	Timed   bool     // some bin has the time of its first hit
	scale   scale    // of its hits, but for those of info bins
}

// The states of a bin.
const (
	hole     = "hole"    // was not hit, or not often enough
	covered  = "covered" // has enough hits
	never    = "never"   // must not be hit, and was not
	breached = "breach"  // must not be hit, and was
	info     = "info"    // only counted
)

// A bin is a bin as the template shows it.
type bin struct {
	*cover.Bin
	N       int // in its item
	Label   string
	State   string
	Level   int    // its shade, 0 to 5
	Share   string // of the item's most hits, in percent, empty for none
	Command string
}

// unfolded is how many bins an item with holes may have to show them without a click.
const unfolded = 24

func (b *builder) item(from *cover.Item) *item {
	i := &item{Item: from, N: len(b.items), Lookup: make(map[*cover.Bin]*bin, len(from.Bins))}
	b.items[from], b.all = i, append(b.all, i)
	for k := range from.Bins {
		if known := &from.Bins[k]; known.Kind != probe.Info {
			i.scale.add(known.Hits)
		}
	}
	rows := make([]bin, len(from.Bins))
	for k := range from.Bins {
		known := &from.Bins[k]
		rows[k] = bin{
			Bin: known, N: k, Label: from.Label(known), State: stateOf(from, known), Level: i.scale.level(known.Hits),
			Command: b.command(known.First),
		}
		if known.Kind != probe.Info {
			rows[k].Share = i.scale.share(known.Hits)
		}
		i.add(&rows[k])
	}
	if i.Wanted > 0 {
		i.Percent = 100 * float64(i.Covered) / float64(i.Wanted)
	}
	i.Open = len(i.Rows) <= unfolded && i.Covered < i.Wanted
	i.Grid = newGrid(i)
	if from.Kind == "trans" && len(from.Axes) > 0 {
		i.Diagram = newDiagram(i, from.Axes[0].Bins)
	}
	return i
}

func (i *item) add(b *bin) {
	i.Rows = append(i.Rows, b)
	i.Lookup[b.Bin] = b
	i.Timed = i.Timed || b.When > 0
	switch b.State {
	case covered:
		i.Covered++
		i.Wanted++
	case hole:
		i.Wanted++
	}
}

func stateOf(i *cover.Item, b *cover.Bin) string {
	switch {
	case b.Kind == probe.Never && b.Hits > 0:
		return breached
	case b.Kind == probe.Never:
		return never
	case b.Kind != probe.Wanted:
		return info
	case i.Hole(b):
		return hole
	}
	return covered
}

// Uncovered returns how many bins of the item are holes.
func (i *item) Uncovered() int { return i.Wanted - i.Covered }

// Breached reports whether a never bin was hit.
func (i *item) Breached() bool { return i.Violated() != nil }

// Folded reports whether the list of bins is folded, because a map shows them
// better.
func (i *item) Folded() bool { return i.Grid != nil && len(i.Rows) > unfolded }

// Strip returns the bins for a line of small squares in the summary of the item, if
// they are few.
func (i *item) Strip() []*bin {
	if len(i.Rows) > unfolded {
		return nil
	}
	return i.Rows
}
