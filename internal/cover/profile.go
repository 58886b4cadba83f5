package cover

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Profile says what the runs of a program covered.
type Profile struct {
	Module   string        // path of the main module
	Manifest string        // hash of the program's manifest; profiles with the same one have the same bins and edges
	Runs     uint64        // runs of campaigns, tests of go test
	Time     time.Duration // that campaigns took; 0 for tests
	Items    []*Item       // in the order of their bins in the program
	Edges    []*Edge       // in the order of the program's counters

	Crosses  []Cross        `json:",omitempty"` // the automatic crosses, if a cluster was searched
	Readings []wire.Reading `json:",omitempty"` // of the annotations without bins, from a search of bytes or nodes
}

// An Item is an item as the program declares it, with what was covered of it.
type Item probe.Item

// A Bin counts how often one situation occurred.
type Bin = probe.Bin

// An Axis is a dimension of a cross.
type Axis = probe.Axis

// Items makes items of a profile of those that a program declares.
func Items(declared []probe.Item) []*Item {
	list := make([]*Item, len(declared))
	for k, d := range declared {
		d.Bins = slices.Clone(d.Bins)
		list[k] = (*Item)(&d)
	}
	return list
}

// An Edge is an edge of the control flow graph that has a counter.
type Edge struct {
	Package string
	Func    string // as a sidecar names it; literals end in .func
	Kind    string // "func", "then", "else", "loop", "case", "default", "after", "label" or "right"
	Pos     string // file:line:col of the block
	Hits    uint64 `json:",omitempty"`
}

// function returns the name of the edge's function with its package.
func (e *Edge) function() string { return e.Package + "." + e.Func }

// SplitPos splits a position, file:line:col. What it lacks is 0.
func SplitPos(pos string) (file string, line, column int) {
	for _, n := range []*int{&column, &line} {
		if before, number, ok := strings.CutLast(pos, ":"); ok {
			*n, _ = strconv.Atoi(number)
			pos = before
		}
	}
	return pos, line, column
}

// Bins returns the number of bins.
func (p *Profile) Bins() (n int) {
	for _, i := range p.Items {
		n += len(i.Bins)
	}
	return n
}

// Forgotten returns the names of the groups that had more instances at once than
// the runtime remembers.
func (p *Profile) Forgotten() (groups []string) {
	for _, i := range p.Items {
		if i.Forgotten && !wire.IsGuessed(i.Pos) {
			groups = ordered.Add(groups, i.Group)
		}
	}
	return groups
}

// Property reports whether the item is a property rather than part of a group.
func (i *Item) Property() bool {
	switch i.Kind {
	case "point", "cross", "trans", "seq":
		return false
	}
	return true
}

// Difference reports whether the item says that old and new code differ. Its first bin counts how often.
func (i *Item) Difference() bool { return i.Goal == probe.ChangeGoal && i.Kind == "sometimes" }

// Title returns the name of the item with its group: GROUP.NAME, or NAME.
func (i *Item) Title() string { return (*probe.Item)(i).Title() }

// Least returns how many hits cover a bin of the item, at least 1.
func (i *Item) Least() uint64 { return uint64(max(1, i.AtLeast)) }

// Factor returns the weight of the item in means, at least 1.
func (i *Item) Factor() int { return max(1, i.Weight) }

// Covered reports whether b, a bin of the item, is wanted and has enough hits. What must
// always hold is not covered once it was false.
func (i *Item) Covered(b *Bin) bool {
	return b.Kind == probe.Wanted && b.Hits >= i.Least() && !i.broken()
}

// Hole reports whether b, a bin of the item, is wanted and has too few hits, or is the
// violation of what must always hold.
func (i *Item) Hole(b *Bin) bool {
	if i.broken() {
		return b.Kind == probe.Never && b.Hits > 0
	}
	return b.Kind == probe.Wanted && b.Hits < i.Least()
}

func (i *Item) broken() bool {
	return probe.Verb(i.Kind).Asserts() && i.Violated() != nil
}

// Violated returns the first never bin of the item that was hit, or nil.
func (i *Item) Violated() *Bin {
	for k := range i.Bins {
		if b := &i.Bins[k]; b.Kind == probe.Never && b.Hits > 0 {
			return b
		}
	}
	return nil
}

// Vacuous reports whether the item was never evaluated, so that it says nothing
// about the program even if it was not violated. Crosses and transitions are never
// vacuous: their points are.
func (i *Item) Vacuous() bool {
	switch i.Kind {
	case "cross", "trans":
		return false
	case "seq": // its info bins count the samples at which it was not in progress
		return i.hits(func(b *Bin) bool { return b.Kind != probe.Info }) == 0
	}
	return !i.WasVisited()
}

// An identity is what makes two items the same.
type identity struct{ kind, key string }

func (i *Item) identity() identity { return identity{i.Kind, i.Key} }
