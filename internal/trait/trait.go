package trait

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Kind is a source of traits.
type Kind string

// The kinds of trait.
const (
	State Kind = "state" // a value of an annotation
	Site  Kind = "site"  // a place in the code
	Error Kind = "error" // a site at which a function begins to handle an error
	Call  Kind = "call"  // a disk call, by its callers
	Log   Kind = "log"   // a line of output, without its data
	Loss  Kind = "loss"  // what a power cut has lost
	Stack Kind = "stack" // a function that a crash has interrupted
)

// A Phase is a part of a run. Code that all runs reach may yet be reached in a phase by only some.
type Phase string

// The phases.
const (
	Always       Phase = ""
	AfterStep    Phase = "after the first step" // that is no wait
	AfterRestart Phase = "after a restart"      // of its own machine
)

// A Trait is something that a run has done. It names no machine, time or data, so runs compare by it.
type Trait struct {
	Kind  Kind
	Name  string
	Phase Phase `json:",omitempty"`
}

// A Sighting is the first occurrence of a trait in a run.
type Sighting struct {
	Trait
	At      time.Duration
	Machine string
	Func    string       `json:",omitempty"` // with the last element of its import path
	Pos     string       `json:",omitempty"` // file:line
	Callers []wire.Frame `json:",omitempty"` // of Func, innermost first, as far as they are known
	Text    string       // for the reader: the state, the statement, the call or the line

	order int   // of its record
	since Phase // the latest that any machine has entered
	moot  bool  // the run has the trait, but this occurrence is no cause
	fatal bool  // its machine ends at once, and the run with it

	age, recovered time.Duration // since the latest restart, and since the faults were over; or 0
}

// A Run is what one run has done.
type Run struct {
	Traits  map[Trait]Sighting
	Moments []Moment // in order of time

	phase        Phase         // the latest that any machine has entered
	recovering   time.Duration // when the faults were over, or 0
	firstRestart time.Duration // or 0
	end          time.Duration
}

// A Moment is what a machine had done last when a step acted on it, or when it ended.
type Moment struct {
	Step    int // -1 for an end that no step has caused
	At      time.Duration
	Machine string
	Last    []Sighting // a disk call and a few sites, in order of time
}

// A Shared is a trait that tells failing runs from passing ones.
type Shared struct {
	Sighting                 // in the first failing run
	Failing, Passing     int // runs that have it
	OfFailing, OfPassing int // runs that were compared

	Within    int  `json:",omitempty"` // of a Stack: so many of its Callers tell the runs apart as well
	Likeliest bool `json:",omitempty"` // of the traits, it is the likeliest cause
}
