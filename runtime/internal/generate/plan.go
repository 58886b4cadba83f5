//go:build go1.26

package generate

import (
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Plan says how a run begins, and how it draws the rest.
type Plan struct {
	// Prefix is played exactly as it is, but for the action of its last step. It is nil for a new cluster.
	Prefix *scenario.Scenario
	// Unplayed says that the search has not learnt from the calls of the prefix yet.
	Unplayed bool

	// Steps follow the prefix. The first one has the cue of the prefix's last step, and of the last one only
	// the cue counts.
	Steps []Step

	// At is a feature that gets an injection, or nil. The last planned step waits for it, or else the prefix.
	At *feature.Feature

	Profile
}

// A Step is a planned one. Its time is relative. If it has a trigger, that time is how long it waits for it.
// Its action is left out if the trigger does not come, or if the cluster's limits forbid it then.
type Step struct {
	scenario.Step
	Edit Edit
}

// An Edit says how the generator changes the action of a planned step.
type Edit int

// The edits.
const (
	Same     Edit = iota
	Varied        // a call gets another argument or machine, and a fault is drawn again
	Moved         // a call is on the next object
	NewCall       // the action is a call, mostly of an operation that the run has
	NewFault      // the action is a fault
)

// A Profile holds the choices by which a run draws its steps.
type Profile struct {
	// Scenes follow each other until the run has cost Length times a start and a recovery. Each is drawn
	// from this list. If the list is not empty, there is at least one.
	Scenes []Scene
	Length float64
	Goal   string // of the scene Episodes, which a run has only once

	Watch      Watch
	Injections int // at most so many steps of a scene are claimed

	Calls   bool // the scenes are of calls, so they begin when the servers work, and clients keep near the steps
	Related bool // swarms keep mostly to the operations that the run has called
	Sweeps  bool // a place first gets the kinds of fault that it has not had
	Quiet   bool // clients do nothing during an outage
	Thrifty bool // the run may end without the recovery, if it has nothing new and that would be most of its cost

	Long      bool // its scenes are of no use in part, so it is never a short run
	Faultless bool // no machine joins late
	Views     Viewing
}

// A Viewing says whether a run ends with views.
type Viewing int

// The viewings.
const (
	SomeViews Viewing = iota // if the run has reached something new, and otherwise now and then
	NoViews
	AllViews // across all sorts of change
)

// A Watch says which states may claim the steps of a run.
type Watch int

// The watches.
const (
	Nothing    Watch = iota
	RareCalls        // the rare system calls; in an aimed search also the aimed code
	RareStates       // the written states that few runs reach, and new states
	States           // those, and the others that have had the fewest injections
	Gaps             // the gaps that have had the fewest delays
	Sites            // a few sites, drawn at each step
)
