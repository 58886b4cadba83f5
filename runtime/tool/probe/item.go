//go:build go1.27

package probe

import (
	"cmp"
	"slices"
	"time"
)

// An Item is something with bins: a property, a coverpoint, a cross, the
// transitions of a point or a sequence. The bins of the whole program are
// numbered from 0; those of an item are consecutive.
//
// The runtime says what there is. In a coverage profile the same structs also
// say what was covered.
//
// Its kind decides what bins it has:
//
//	cover, reachable  hit
//	always            held, false (never)
//	agree             hit, differs (never)
//	eventually        met, late (never), early, dropped, opened (all info)
//	sometimes         true, evaluated (info)
//	maybe             true, false
//	unreachable       reached (never)
//	point             its bins, outside (info), skipped (info)
//	cross             its tuples, the last axis fastest
//	trans             its transitions
//	seq               1/n EV … n/n EV, vacuous (info)
//
// The parts of a clause if follow as "not PART" (info); see [Item.Stages]. Those of a group are in its first item.
//
// A property of which no bin was hit was never evaluated: it is vacuous. So is
// a sequence of which only vacuous was hit.
type Item struct {
	Kind    string // "point", "cross", "trans", "seq", or the Verb of a property
	Package string `json:",omitempty"` // import path; empty for what a harness declares
	Group   string `json:",omitempty"` // NAME of the group; empty for a property
	Name    string // as shown: the NAME, or the expression
	Key     string // stable identity among the items of its kind
	Expr    string `json:",omitempty"` // as written; empty if the name says it all
	Pos     string `json:",omitempty"` // file:line:col; empty for what a harness declares
	Clauses
	Forgotten bool `json:",omitempty"` // in a profile: some instances were forgotten, so hits may be missing

	Axes  []Axis `json:",omitempty"` // of a cross; of transitions: from, to
	Bins  []Bin
	First int `json:"-"` // number of Bins[0] in the program
}

// Clauses are the options of any annotation or item.
type Clauses struct {
	Observe bool   `json:",omitempty"` // it reports and never guides
	Rare    bool   `json:",omitempty"` // it may stay uncovered
	AtLeast int    `json:",omitempty"` // hits for a bin to count; 0 is 1
	Weight  int    `json:",omitempty"` // of a bin; 0 is 1
	Goal    string `json:",omitempty"` // objective that it belongs to
	Doc     string `json:",omitempty"`
}

// ChangeGoal is the goal of annotations in changed code, or in code at which a search
// is aimed.
const ChangeGoal = "changed"

// An Axis is one point of a cross, at one instance, or one end of transitions.
type Axis struct {
	Name string   // name of the point, or of one instance of two: "role@a"; "from", "to"
	Bins []string // all bins of the point, in order; a never bin is in no tuple
}

// A Bin is one class of values whose hits are counted.
type Bin struct {
	Name string
	Kind string `json:",omitempty"` // Wanted, Never or Info
	At   []int  `json:",omitempty"` // the bin on each axis; nil for a transition that is not between two bins

	// What a profile adds.
	Hits  uint64        `json:",omitempty"`
	First string        `json:",omitempty"` // file of the input that hit it first, or name of the test
	When  time.Duration `json:",omitempty"` // of that, since the campaign began
	Only  string        `json:",omitempty"` // the profiles that know it, where others of a merge do not
}

// The kinds of bin.
const (
	Wanted = ""      // is to be covered
	Never  = "never" // a hit fails the run, as Always does
	Info   = "info"  // hits are counted, and are no goal
)

// Items returns everything that has bins, in bin order. The list grows when a harness
// declares something. The caller must not modify it.
func Items() []Item {
	program.Lock()
	defer program.Unlock()
	program.load()
	return slices.Clip(program.items)
}

// Program names what was instrumented: the path of the main module, and the
// first 16 hex digits of sha256 over the manifest.json of the copy, which is
// where the numbers of counters and bins mean the same. Both are empty in a
// program that is not instrumented.
func Program() (module, manifest string) { return injected.Module, injected.Manifest }

// or is c with what it leaves open taken from d, but for the documentation.
func (c Clauses) or(d Clauses) Clauses {
	c.Observe = c.Observe || d.Observe
	c.Rare = c.Rare || d.Rare
	c.AtLeast = cmp.Or(c.AtLeast, d.AtLeast)
	c.Weight = cmp.Or(c.Weight, d.Weight)
	c.Goal = cmp.Or(c.Goal, d.Goal)
	return c
}

// Title returns the item's group and name, for display.
func (i *Item) Title() string {
	if i.Group == "" {
		return i.Name
	}
	return i.Group + "." + i.Name
}

// HasNever reports whether one of the bins must never be hit.
func HasNever(bins []Bin) bool {
	return slices.ContainsFunc(bins, func(b Bin) bool { return b.Kind == Never })
}
