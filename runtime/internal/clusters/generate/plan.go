//go:build go1.27

package generate

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Plan says how a run begins, and how it draws the rest.
type Plan struct {
	// Prefix is played exactly as it is, but for the action of its last step. It is nil for a new cluster.
	Prefix *scenario.Scenario
	// Unplayed says that the search has not learnt from the requests of the prefix yet.
	Unplayed bool

	// At is a feature that gets an injection, or nil. The last step of the prefix waits for it.
	At *feature.Feature

	Profile
}

// A Profile holds the choices by which a run draws its steps.
type Profile struct {
	// Scenes follow each other until the run has cost Length times a start and a recovery. Each is drawn
	// from this list. If the list is not empty, there is at least one.
	Scenes []Scene
	Length float64
	Goal   string // of the scene Episodes, which a run has only once

	Suspicion string // of the scene Climb, likewise

	Watch      Watch
	Injections int // at most so many steps of a scene are claimed

	Requests bool // the scenes are of requests, so they begin when the servers work, and clients keep near the steps
	Related  bool // swarms keep mostly to the operations that the run has called
	Sweeps   bool // a place first gets the kinds of fault that it has not had
	Quiet    bool // clients do nothing during an outage
	Thrifty  bool // the run may end without the recovery, if it has nothing new and that would be most of its cost

	Long      bool // it has one long scene, and a cluster that is set up for that scene
	Faultless bool // no machine joins late
	IsTrial   bool // its scene makes the faults of a trial; see trial.go
	Views     Viewing
}

// seeksCases reports whether the run is for the places or the gaps of the sweep.
func (p *Profile) seeksCases() bool { return p.Sweeps || p.Watch == Gaps }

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
