package experiment

import (
	"regexp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Diagnosis is what experiments on one failing run have shown.
type Diagnosis struct {
	Causes   []Cause        `json:",omitempty"` // in the order of their steps
	Suspects []trait.Shared `json:",omitempty"` // what only the failing twins do, in order of time

	Controls []string `json:",omitempty"` // sentences on weaker faults that were tried in place of steps
	Sample   Sample   `json:"-"`

	NeedsNoFault bool `json:"-"` // the controls say so, and there is no cause to look for

	Needed   []int `json:",omitempty"` // the steps without which the run passes
	Needless []int `json:",omitempty"` // the steps without which it fails too

	LastWords *Place `json:",omitempty"` // where a machine has printed the line that the failure quotes

	Runs       int
	Unfinished bool `json:",omitempty"` // the time was over

	Untried []string `json:"-"` // the experiments that were then cut short or never begun
}

// Confirmed returns the causes that are.
func (d *Diagnosis) Confirmed() []Cause {
	if d == nil {
		return nil
	}
	return ordered.Filter(d.Causes, func(c Cause) bool { return c.Confirmed })
}

// A Kind says which experiment has found a cause.
type Kind string

// The kinds of cause.
const (
	Error Kind = "error"
	Loss  Kind = "loss"
	Delay Kind = "delay"
	Crash Kind = "crash"

	Message  Kind = "message"
	SlowSync Kind = "slow fsync"
	Argument Kind = "argument"

	// Restart is a crash that also does harm at most of the other moments that were tried. That locates no fault, so it
	// is never confirmed.
	Restart Kind = "restart"
)

// A Cause is where the fault of a step does its harm.
type Cause struct {
	Kind     Kind
	Step     int
	Sentence string  // what happens, without positions
	Places   []Place // in order of time

	// The twins:
	With, Without lab.Rate
	Change        string // what the passing twin has instead, such as "if that write survives"
	Confirmed     bool

	Control string `json:",omitempty"` // a sentence on the weaker thing that was tried in its place
}

// A Place is a statement or a system call that is part of a cause.
type Place struct {
	Role    string // its part, such as "lost", "after" or "before"
	At      time.Duration
	Machine string
	What    string       // such as "rename log.tmp to log"
	Call    bool         `json:",omitempty"` // it is a system call, and not a statement
	Stack   []wire.Frame // outside the standard library, innermost first, with short names; may be empty
}

// Prevented reports whether the fault comes before a place, whose time is then that of a run without the fault.
func (p Place) Prevented() bool { return p.Role == "before" || p.Role == "would sync" }

// wrapper matches the functions that only pass a system call on, by their short names.
var wrapper = regexp.MustCompile(`^unix\.|^(vfs|afero|z)\.|[wW]riter\)\.|\.(Write|WriteAt|WriteString|WriteTo|Sync|SyncData|F(data)?sync|Flush|Rename|Remove|Create|Truncate)(\.func\d+)?$`)

// Callers returns the stack of a place from the first function on that is more than a wrapper of its call.
func (p Place) Callers() []wire.Frame {
	if !p.Call {
		return p.Stack
	}
	return p.Stack[max(0, slices.IndexFunc(p.Stack, func(f wire.Frame) bool { return !wrapper.MatchString(f.Func) })):]
}

// Function returns the first of its Callers.
func (p Place) Function() string {
	if len(p.Stack) == 0 {
		return "the standard library"
	}
	return p.Callers()[0].Func
}

// DistinctFunctions names two places. If both are the same statement, such as a storage library's write, it
// returns the innermost callers that differ.
func DistinctFunctions(a, b Place) (string, string) {
	x, y := a.Callers(), b.Callers()
	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			return x[i].Func, y[i].Func
		}
	}
	return a.Function(), b.Function()
}

// A Sample describes the runs that were compared for suspects.
type Sample struct {
	Failing, Passing int

	// The first failing run, from which the suspects have their times:
	IsOwnRun bool // it is the run of the scenario, because recording changes no run; the next two are not set
	Hash     uint64
	Acted    []time.Duration
	Moments  []trait.Moment
}
