//go:build go1.27

package feature

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Kind is a class of features. Each has its share of the search, however many features it has.
type Kind int

// The kinds.
const (
	Written   Kind = iota // a state that the user has annotated, or has aimed at
	Unwritten             // a system call, log call or error path, what stands in for annotations, or one outside the goal
	Gap                   // a site between two critical sections of one goroutine
	Code                  // the first new site of a step, or the first new edge of a run
	Result                // the first success of an operation, or a new error of it
	Stored                // a scenario from the corpus on disk, until it has been played
	Plain                 // any other site, and any record of a topic; these keep no scenario
	numKinds
)

// shares are the weights by which Pick draws a kind.
var shares = [numKinds]float64{Written: 12, Unwritten: 1.5, Gap: 1, Code: 1.5, Result: 1, Stored: 2}

// A Feature is something that a run can reach.
type Feature struct {
	Kind    Kind
	Topic   *Topic
	Trigger *scenario.Trigger // at which a step waits for it, or nil; the caller must not change it
	Entry   *Entry            // the cheapest scenario that has reached it, or nil

	ways []*Entry // of a stage: those that take turns as Entry

	Injections int  // the steps that have acted at it
	Actions    *Row // its row in the cross of states, from its first injection on
	Cases      *Row // its row in the sweep, once a step can wait for it

	swept   float64 // the share of those that do not need a try
	listed  int     // how many columns List has last been given
	edited  bool    // its code has changed since an earlier search
	checked bool    // a run that has reached it has passed its checks

	id     int     // its number in the monitor, that of its site, or its index in abi.RareCalls
	rung   int     // how many other features have led to it, one after the other
	effort float64 // the cost of the runs from its entries, in usual runs
	asked  float64 // how often a step has wanted it
	runs   float64 // that have reached it beyond their prefix; see derivedWeight
	latest int     // the number of the latest of those
	offer  int     // the number of the latest run that has offered it a scenario
	stored float64 // the cost of the scenario that the corpus on disk has, or 0

	cell
	sampled bool // it is among those that Table.Sampled will return

	gapsBeside int // of a site: the gaps that the build knows in its function

	rank, by uint64 // of a record, and the instance that has set it
	once     bool   // it is forgotten after one run
}

// highestRung bounds the preference for features that the search has reached only by way of others.
const highestRung = 3

// load orders the features of one kind. The one with the least goes first.
func (f *Feature) load() float64 {
	effort := f.effort
	if f.Kind == Gap {
		effort += f.delays()
	}
	return (effort + 1) * (f.runs + 1) / f.weight() / (1 + min(float64(f.rung), highestRung))
}

// tried returns how much a state or a gap has been tried, also by earlier searches and other workers.
func (f *Feature) tried() float64 {
	const sweptInjections = 8 // that all its cases count for
	return float64(f.Injections) + sweptInjections*f.swept
}

// IsSwept reports whether all its cases are done, or are those of another worker.
func (f *Feature) IsSwept() bool { return f.swept > 1-2*foreignNeed }

// isUrgent reports whether the feature is in changed code, and has open cases.
func (f *Feature) isUrgent() bool { return f.edited && f.Cases != nil && !f.IsSwept() }

// crowding divides the effort for a gap. The gaps of one function mostly have the same state around them, so each of
// nine gets a third of what a single gap gets.
func (f *Feature) crowding() float64 { return math.Sqrt(max(1, float64(f.gapsBeside))) }

// delays is tried for a gap.
func (f *Feature) delays() float64 { return f.tried() * f.crowding() }

// sweepLoad orders the features that have open cases. Each gets its first visit before any gets its second.
func (f *Feature) sweepLoad() float64 {
	const unvisited = 0.1
	return max(unvisited, math.Ceil(f.tried())) * f.crowding() / f.weight() / f.Cases.Need()
}

// List gives a state or a gap its cases in a list of the sweep, if a step can wait for it: the present one, or
// one after its entry.
func (f *Feature) List(list *Cross, columns []string, present bool) {
	waits := present || f.Entry != nil && f.Entry.Waits
	if f.IsRecord() || f.Cases == nil && (!waits || len(columns) == 0) {
		return
	}
	if f.Cases == nil {
		name := f.Trigger.String()
		if _, known := list.earlier[[2]string{name, columns[0]}]; !known && !present && f.Entry.Unplayed {
			return // the corpus on disk may have it from code that is gone
		}
		f.Cases = list.Row(name)
	}
	if len(columns) != f.listed {
		for _, column := range columns {
			f.Cases.Bin(column)
		}
	}
	f.Cases.lost = !waits
	f.listed, f.swept = len(columns), 1-f.Cases.Need()
}

// weight returns the claim of a feature to effort. A cross of a hundred bins gets ten times that of a cover.
func (f *Feature) weight() float64 {
	const urgentWeight = 64
	t := f.Topic
	switch {
	case f.isUrgent():
		return urgentWeight
	case t == nil:
		return 1
	case f.rank != 0:
		return t.Weight * t.levelWeight(f)
	}
	return t.Weight / math.Sqrt(max(1, float64(t.states)))
}

// IsRecord reports whether the feature is a value of a max or its like.
func (f *Feature) IsRecord() bool { return f.rank != 0 }

// IsOf reports whether the feature is a state of a goal, and no record.
func (f *Feature) IsOf(goal string) bool {
	return f.Kind == Written && f.Topic.Goal == goal && !f.IsRecord()
}

// A Run is a scenario that has been played, and the times of its steps.
type Run struct {
	*scenario.Scenario
	Times []time.Duration // when each step has acted, as far as that is known
}

// An Entry is the beginning of a run, up to the moment at which it has reached a feature.
type Entry struct {
	*Run
	Length   int  // the steps before that moment
	Waits    bool // a step after these can wait for the feature's trigger
	Unplayed bool // it is from the corpus on disk, and this search has not played it yet
	Server   int  // the index of the machine on which a state has come, or -1 for the clients

	passage passage // of the way to a stage
	cost    float64 // of playing it from the start, in scheduling steps
	tries   float64 // the cost of the runs from it, in usual runs
}

// patience is the effort after which an entry yields to one that costs twice as much. The cheapest
// scenario may be a dead end, or be bound to fail.
const patience = 16

// yieldsTo reports whether a feature is to have another entry, which ends at a point of the current run.
func (e *Entry) yieldsTo(at Point, waits bool) bool {
	switch {
	case e == nil:
		return true
	case e.Waits != waits:
		return waits
	case at.Prefix: // it may be the same scenario
		return at.Cost < e.cost
	}
	return at.Cost < e.cost*(1+e.tries/patience)
}

// After returns the time from the step before to step i, which may be the one after the entry.
func (e *Entry) After(i int) time.Duration {
	const unknown = 100 * time.Millisecond
	switch {
	case i < len(e.Steps) && e.Steps[i].When == nil && (e.Steps[i].Relative || i == 0):
		return e.Steps[i].At
	case i >= len(e.Times):
		return unknown
	case i == 0:
		return e.Times[0]
	}
	return (e.Times[i] - e.Times[i-1]).Round(time.Microsecond)
}

// Prefix returns the scenario of the feature's entry. Its last step only waits, until the moment at which the
// entry ends.
func (f *Feature) Prefix() *scenario.Scenario {
	e := f.Entry
	cue := scenario.Step{For: scenario.Open}
	if e.Waits {
		trigger := *f.Trigger
		cue.When = &trigger
	} else {
		cue.At = e.After(e.Length)
		cue.Relative = true
	}
	s := *e.Scenario
	s.Steps = append(slices.Clone(e.Steps[:e.Length]), cue)
	return &s
}
