//go:build go1.27

package verdict

import (
	"cmp"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Answer says what has become of a goal. Its values are printed as JSON.
type Answer string

const (
	Breaks        Answer = "breaks"          // a run fails, and needs the goal for that
	BreaksAsKnown Answer = "breaks as known" // likewise, and the user has accepted that failure
	Held          Answer = "held"            // runs have reached it, have had the faults of the harness, and have passed
	NotReached    Answer = "not reached"     // by any run
	Undecided     Answer = "inconclusive"    // runs have reached it, but they show too little
)

// A Goal counts the runs that decide the answer to a goal, or to one of its suspicions.
type Goal struct {
	Name    string `sum:"key"`
	Never   bool   `json:",omitempty"` // a run fails if it passes the last stage
	Reached uint64
	Passed  uint64 // those among them that have then got through their checks, and have met no known failure
	Ways    uint64 `json:",omitempty"`           // the different ways on which those have reached it; 0 if each has its own
	AtLeast uint64 `json:",omitempty" sum:"max"` // so many ways are needed; 0 is 1
	Bounds  Bounds `json:",omitzero"`

	Broken        bool `json:",omitempty"` // a reported failure needs it
	BrokenAsKnown bool `json:",omitempty"` // an accepted failure does
	HasFailure    bool `json:",omitempty"` // the search reports a failure, which may have hidden the harm of the goal
}

// Answer applies the rule.
func (g Goal) Answer() Answer {
	switch {
	case g.Broken:
		return Breaks
	case g.Reached == 0:
		return NotReached
	case g.BrokenAsKnown:
		return BreaksAsKnown
	case g.HasFailure, g.HasTooFewWays(), !g.Bounds.Missing().IsEmpty():
		return Undecided
	}
	return Held
}

// HasTooFewWays reports whether too few independent runs have reached the goal and passed.
func (g Goal) HasTooFewWays() bool { return cmp.Or(g.Ways, g.Passed) < max(g.AtLeast, 1) }

// IsOpen reports whether the goal keeps a search without a failure from passing.
func (g Goal) IsOpen() bool { return g.Answer() == NotReached || g.Answer() == Undecided }

// Goals have different names.
type Goals []Goal

// Open returns the goals that are open.
func (all Goals) Open() Goals { return ordered.Filter(all, Goal.IsOpen) }

// Plus returns the sum of two counts. So the shards of a search earn an answer together.
func (all Goals) Plus(more Goals) (sum Goals) {
	counts.Add(&sum, &all)
	counts.Add(&sum, &more)
	return sum
}
