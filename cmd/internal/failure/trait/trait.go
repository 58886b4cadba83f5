package trait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Kind is a source of traits.
type Kind string

// The kinds of trait.
const (
	State Kind = "state" // a value of an annotation
	Site  Kind = "site"  // a place in the code
	Error Kind = "error" // a site at which a function begins to handle an error, or a system call that fails
	Call  Kind = "call"  // a disk call, by its callers
	Log   Kind = "log"   // a line of output, without its data
	Loss  Kind = "loss"  // what a power cut has lost
	Stack Kind = "stack" // a function that a crash has interrupted

	Arrival Kind = "arrival" // of nodes: a kind of message that arrives
	Wait    Kind = "wait"    // of nodes: a place at which a goroutine is blocked at the end
)

// A Phase is a part of a run. Code that all runs reach may yet be reached in a phase by only some.
type Phase string

// The phases.
const (
	Always       Phase = ""
	AfterStep    Phase = "after the first step" // waits do not count as steps
	AfterRestart Phase = "after a restart"      // of the machine that has the trait

	AfterLastStep Phase = "after the last needed step" // of nodes
	AtEnd         Phase = "until the end"              // of nodes: again and again, also in the last quarter of a recovery that stalls
)

// inCall returns the phase in which a server works for the call of a step.
func inCall(step int) Phase { return Phase(fmt.Sprint("in the call of step ", step)) }

// A Trait is something that a run has done. It names no machine, time or data, so runs compare by it.
type Trait struct {
	Kind  Kind
	Name  string
	Phase Phase `json:",omitempty"`
}

// In reports whether a run has the trait.
func (t Trait) In(r Run) bool {
	_, has := r.Traits[t]
	return has
}

// Entered is the text of a sighting at the entry of a function.
const Entered = "is entered"

// A Sighting is the first occurrence of a trait in a run.
type Sighting struct {
	Trait
	At      time.Duration
	Machine string
	Func    string       `json:",omitempty"` // with the last element of its import path
	Pos     string       `json:",omitempty"` // file:line
	Callers []wire.Frame `json:",omitempty"` // of Func, innermost first, as far as they are known
	Text    string       // for the reader: the state, the statement, the call or the line

	// In the run of an experiment:
	Request int  `json:",omitempty"` // 1 + the step for whose call a server does this, or 0
	Own     bool `json:",omitempty"` // it is part of the last such call, or is an error of a final check or of a process that ends

	Printed string `json:"-"` // the line of a Log
	Ending  string `json:"-"` // what has interrupted the goroutine of a Stack, such as "crash"

	order int   // the index of its record
	since Phase // the latest phase that any machine has entered
	moot  bool  // the run has the trait, but this occurrence is no cause
	fatal bool  // it is part of how the failure shows, such as the exit that ends the run

	age, recovered time.Duration // since the latest restart, and since the faults were over; or 0
}

// Frames returns the place of a sighting and its callers, or nil.
func (s Sighting) Frames() []wire.Frame {
	if s.Func == "" {
		return nil
	}
	return slices.Concat([]wire.Frame{{Func: s.Func, Pos: s.Pos}}, s.Callers)
}

// IsIn reports whether the function of a sighting is on a stack with short names. A site in a function literal has
// the name of the function around it, and a site in package main has the name of its directory.
func (s Sighting) IsIn(stack []wire.Frame) bool {
	_, name, _ := strings.Cut(s.Func, ".")
	return slices.ContainsFunc(stack, func(f wire.Frame) bool {
		outer, _, _ := strings.Cut(f.Func, ".func")
		return f.Func == s.Func || outer == s.Func || outer == "main."+name
	})
}

// Restarted reports whether a sighting is on a server, and follows a restart.
func (s Sighting) Restarted() bool { return s.since == AfterRestart && s.Machine != scenario.Clients }

// Deed returns the text of a sighting for a line whose subject is the machine.
func (s Sighting) Deed() string {
	if s.Text == Entered {
		return "enters the function"
	}
	return s.Text
}

// A Run is what one run has done.
type Run struct {
	Traits  map[Trait]Sighting
	Moments []Moment // in order of time

	phase        Phase         // the latest phase that any machine has entered
	recovering   time.Duration // when the faults were over, or 0
	firstRestart time.Duration // or 0
	end          time.Duration
}

// Code returns the statements, disk calls and lines of output of the run's servers, in order of time. It
// leaves out what the final checks have caused, and what happened only because the run waited for them.
func (r Run) Code() (code []Sighting) {
	for _, s := range r.Traits {
		if s.Phase == Always && slices.Contains([]Kind{Site, Error, Call, Log}, s.Kind) && s.Machine != scenario.Clients && !s.moot && s.recovered <= settling {
			code = append(code, s)
		}
	}
	slices.SortFunc(code, func(a, b Sighting) int { return cmp.Or(a.order-b.order, cmp.Compare(a.Name, b.Name)) })
	return code
}

// settling is how long after the faults a server's work may still be part of a failure. After that, a failing
// run reaches timers that a passing run never does, because it has ended by then.
const settling = 2 * time.Second

// A Moment is the last work of a machine before a step acted on it, or before it ended.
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

	Onward []Sighting `json:",omitempty"` // for an Error, the error paths of its callers that follow at once

	Within    int  `json:",omitempty"` // for a Stack, how many of its Callers tell the runs apart as well
	Likeliest bool `json:",omitempty"` // this trait is the main suspect
}
