package cover

import (
	"math/bits"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Hole is a wanted bin that is not covered, or several of a cross that have
// coordinates in common.
type Hole struct {
	Name  string // of the bin; for several "leader*any"
	Bins  []int  // indexes in the item's Bins; no bin is in two holes
	Label string // the name for people: "role=leader lag=any"
}

// Holes lists the wanted bins of the item that are not covered. If no tuple of a
// cross with some coordinates is covered, these tuples are one hole:
//
//	leader*0, leader*1, leader*2    becomes    leader*any
//
// The widest holes come first. This is hole analysis (Lachish, Marcus, Ur, Ziv:
// Hole Analysis for Functional Coverage Data, DAC 2002).
func (i *Item) Holes() []Hole {
	const most = 6 // axes, because the loop visits all their subsets
	left := make(map[int]bool)
	for k := range i.Bins {
		if i.Hole(&i.Bins[k]) {
			left[k] = true
		}
	}
	var holes []Hole
	if n := len(i.Axes); i.Kind == "cross" && n <= most && len(left) > 1 {
		masks := make([]uint, 1<<n-1)
		for m := range masks {
			masks[m] = uint(m)
		}
		slices.SortStableFunc(masks, ordered.By(bits.OnesCount))
		for _, m := range masks {
			holes = append(holes, i.wide(m, left)...)
		}
	}
	for k := range i.Bins {
		if left[k] {
			holes = append(holes, i.single(k))
		}
	}
	return holes
}

// single returns the hole that has only bin k.
func (i *Item) single(k int) Hole {
	return Hole{Name: i.Bins[k].Name, Bins: []int{k}, Label: i.HoleLabel(&i.Bins[k])}
}

// wide lists the holes of several bins that share the coordinates on the axes of
// mask. It removes their bins from left.
func (i *Item) wide(mask uint, left map[int]bool) (holes []Hole) {
	var wanted []int
	for k := range i.Bins {
		if b := &i.Bins[k]; b.Kind == probe.Wanted && len(b.At) == len(i.Axes) {
			wanted = append(wanted, k)
		}
	}
	for _, tuples := range ordered.Groups(wanted, func(k int) uint64 { return i.project(&i.Bins[k], mask) }) {
		if len(tuples) < 2 || slices.ContainsFunc(tuples, func(k int) bool { return i.Covered(&i.Bins[k]) }) {
			continue
		}
		first := &i.Bins[tuples[0]]
		h := Hole{Name: strings.Join(i.coordinates(first, mask), "*"), Label: i.points(first, mask)}
		for _, k := range tuples {
			if left[k] {
				h.Bins = append(h.Bins, k)
				delete(left, k)
			}
		}
		switch len(h.Bins) {
		case 0:
			continue
		case 1: // the others are in wider holes
			h = i.single(h.Bins[0])
		}
		holes = append(holes, h)
	}
	return holes
}

// project returns one number for the coordinates of b on the axes of mask.
func (i *Item) project(b *Bin, mask uint) (key uint64) {
	for axis, at := range b.At {
		if mask>>axis&1 == 1 {
			key = key*uint64(len(i.Axes[axis].Bins)) + uint64(at)
		}
	}
	return key
}

// coordinates returns the bins of b on the axes of mask, and "any" for each other axis.
func (i *Item) coordinates(b *Bin, mask uint) []string {
	parts := make([]string, len(b.At))
	for axis, at := range b.At {
		parts[axis] = "any"
		if mask>>axis&1 == 1 {
			parts[axis] = i.Axes[axis].Bins[at]
		}
	}
	return parts
}

// From returns the bin of the item from which to start to hit bin k, or nil if no
// bin was hit. To write a test for k, read the input that hit that bin
// first. For
//
//   - a cross, it is the tuple that differs in the fewest coordinates;
//   - a sequence, the longest prefix;
//   - transitions, one that begins in the same state, or one that ends in it;
//   - a point, the neighbour;
//   - a property whose clause if was never true, the last part that was false.
func (i *Item) From(k int) *Bin {
	hole := &i.Bins[k]
	if hole.Hits > 0 {
		return hole
	}
	if i.Property() && i.Vacuous() {
		for _, miss := range slices.Backward((*probe.Item)(i).Stages()[0].Missed) {
			if b := &i.Bins[miss.Bin]; b.Hits > 0 {
				return b
			}
		}
	}
	var best *Bin
	least, closest := 0, 0 // closest is the least possible distance, in units of near
	if i.Kind == "cross" {
		closest = 1
	}
	for step := 1; step < len(i.Bins); step++ { // outwards, to stop early
		for _, n := range [...]int{k - step, k + step} {
			if n < 0 || n >= len(i.Bins) || i.Bins[n].Hits == 0 || i.Kind == "seq" && n > k {
				continue
			}
			if d := i.distance(k, n); best == nil || d < least {
				best, least = &i.Bins[n], d
			}
		}
		if best != nil && least/near <= closest {
			break // bins further away cannot be better
		}
	}
	return best
}

// A distance is the distance in the list of bins, which decides between bins that
// are otherwise equal, plus near for each difference, plus far for an info bin.
const (
	near = 1 << 20
	far  = 1 << 40
)

// distance returns how bad bin b is as a start for bin a.
func (i *Item) distance(a, b int) int {
	apart := max(a-b, b-a)
	from, to := &i.Bins[a], &i.Bins[b]
	if to.Kind == probe.Info {
		apart += far
	}
	switch i.Kind {
	case "cross":
		return apart + near*differ(from.At, to.At)
	case "trans":
		return apart + near*grade(from.Name, to.Name)
	}
	return apart
}

// differ returns how many coordinates differ.
func differ(a, b []int) (n int) {
	for k := range a {
		if k >= len(b) || a[k] != b[k] {
			n++
		}
	}
	return n
}

// grade compares a transition with a hole. From best to worst: both begin with the
// same two states, both begin with the same state, the transition ends where the
// hole begins, or none of these.
func grade(hole, other string) int {
	start, rest, _ := strings.Cut(hole, "=>")
	second, _, _ := strings.Cut(rest, "=>")
	steps := strings.Split(other, "=>")
	switch {
	case steps[0] == start && strings.HasPrefix(other, start+"=>"+second):
		return 0
	case steps[0] == start:
		return 1
	case steps[len(steps)-1] == start:
		return 2
	}
	return 3
}
