//go:build go1.27

package verdict

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Bounds say how far a goal has held: which faults its runs have had after the first stage, and which checks after the
// last. They add up over processes and shards by the rules of package counts.
type Bounds struct {
	Faults []FaultBound `json:",omitempty"`
	Checks []CheckBound `json:",omitempty"`
}

// A FaultBound counts the runs that have reached a goal, and have had one kind of fault after its first stage.
type FaultBound struct {
	Kind    string        `sum:"key"` // a verb of scenarios, or "lie"
	Runs    uint64        // that have felt it, and have passed
	Longest time.Duration `json:",omitempty" sum:"max"` // in those, from the first stage on

	Needed bool          `json:",omitempty"`           // the harness allows it, so the goal does not hold until it is tried
	Limit  time.Duration `json:",omitempty" sum:"max"` // it has to be tried for so long

	// Unlike Runs, these include the runs in which it had no effect, and those that the harness has excused. Some
	// libraries give up in every long fault, and are right to do so.
	Tried   uint64
	AtLimit uint64 `json:",omitempty"`
}

// IsMissing reports whether the search has yet to try the fault, or its longest duration.
func (f FaultBound) IsMissing() bool { return f.Needed && f.Tried == 0 || f.IsTooShort() }

// IsTooShort reports whether the search has yet to try the longest duration.
func (f FaultBound) IsTooShort() bool { return f.Limit > 0 && f.AtLimit == 0 }

// A CheckBound counts the passing runs that have made one check after the last stage.
type CheckBound struct {
	Name   string `sum:"key"`
	Runs   uint64
	Needed bool `json:",omitempty"` // the harness declares it for the end of a run
}

// IsMissing reports whether no run has made a needed check.
func (c CheckBound) IsMissing() bool { return c.Needed && c.Runs == 0 }

// Missing returns the faults and checks that keep a goal from holding.
func (b Bounds) Missing() Bounds {
	return Bounds{ordered.Filter(b.Faults, FaultBound.IsMissing), ordered.Filter(b.Checks, CheckBound.IsMissing)}
}

// IsEmpty reports whether the bounds name nothing.
func (b Bounds) IsEmpty() bool { return len(b.Faults)+len(b.Checks) == 0 }
