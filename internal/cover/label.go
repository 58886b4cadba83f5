package cover

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Label returns the name of a bin of the item for people. The label of a bin of a cross names its points, as in
// "role=leader lag=2..3". Files and scenarios have the Name of the bin, which is "leader*2..3".
func (i *Item) Label(b *Bin) string {
	if !i.hasPoints(b) {
		return b.Name
	}
	const allAxes = ^uint(0)
	return i.points(b, allAxes)
}

// FullLabel is like Label, with the title of the item.
func (i *Item) FullLabel(b *Bin) string {
	switch {
	case b.Name == "hit" && i.Property():
		return i.Title()
	case i.hasPoints(b):
		return i.Title() + ": " + i.Label(b)
	}
	return i.Title() + " = " + b.Name
}

// HoleLabel is like Label for a bin that is a hole. The bins of a property are named after what has happened,
// so a hole would otherwise be called "hit" or "held".
func (i *Item) HoleLabel(b *Bin) string {
	switch {
	case !i.Property() || b.Hits > 0:
		return i.Label(b)
	case i.Vacuous() && i.Obstacle() != "":
		return "never with its condition true"
	case b.Name == "hit":
		return "not hit"
	case i.Kind == string(probe.VerbAlways):
		return "never evaluated"
	}
	return "never " + b.Name
}

// hasPoints reports whether b is a bin of a cross, with a place on each axis.
func (i *Item) hasPoints(b *Bin) bool {
	return i.Kind == "cross" && len(b.At) > 0 && len(b.At) == len(i.Axes)
}

// points returns "POINT=BIN" for each axis of a cross. Mask has a bit for each axis; where that is 0, BIN is "any".
func (i *Item) points(b *Bin, mask uint) string {
	parts := i.coordinates(b, mask)
	for axis := range parts {
		parts[axis] = i.Axes[axis].Name + "=" + parts[axis]
	}
	return strings.Join(parts, " ")
}
