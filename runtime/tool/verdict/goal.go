//go:build go1.27

package verdict

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Answer says what has become of a goal. Its values are printed as JSON.
type Answer string

const (
	Breaks     Answer = "breaks"       // a run has reached it, and fails
	Held       Answer = "held"         // runs have reached it, have gone on to their checks, and have passed
	NotReached Answer = "not reached"  // by any run
	Undecided  Answer = "inconclusive" // runs have reached it, but too few of them have passed

	// BreaksAsKnown is what a report says in place of Held, if the goal is a check that has failed as the user has accepted.
	BreaksAsKnown Answer = "breaks as known"
)

// A Goal counts the runs that decide the answer to a goal, or to one of its suspicions.
type Goal struct {
	Name    string
	Reached uint64
	Passed  uint64 // those among them that have got through all checks, and have met no known failure
	Broken  bool   `json:",omitempty"` // one of them has a failure that is reported
	AtLeast uint64 `json:",omitempty"` // so many have to pass; 0 is 1
}

// Answer applies the rule.
func (g Goal) Answer() Answer {
	switch {
	case g.Broken:
		return Breaks
	case g.Reached == 0:
		return NotReached
	case g.Passed < max(g.AtLeast, 1):
		return Undecided
	}
	return Held
}

// Goals have different names.
type Goals []Goal

// Open returns the goals that keep a search without a failure from passing.
func (all Goals) Open() Goals {
	return ordered.Filter(all, func(g Goal) bool { return g.Answer() != Held && g.Answer() != Breaks })
}

// Plus returns the sum of two counts. So a goal has held if it has in any shard.
func (all Goals) Plus(more Goals) Goals {
	sum := slices.Clone(all)
	for _, g := range more {
		i := slices.IndexFunc(sum, func(other Goal) bool { return other.Name == g.Name })
		if i < 0 {
			sum = append(sum, g)
			continue
		}
		sum[i].Reached += g.Reached
		sum[i].Passed += g.Passed
		sum[i].Broken = sum[i].Broken || g.Broken
	}
	return sum
}
