//go:build go1.27

package wire

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An Account says what a search has tested, and where its CPU time has gone.
// Its checks and calls also say whether the search is conclusive.
type Account struct {
	// CPU is that of all processes of a campaign, without the build. It is the sum of Tasks.
	CPU   time.Duration `json:",omitempty"`
	Tasks []Part        `json:",omitempty"`

	// Each of these two lists adds up to TaskSearch. The search names its kinds of run.
	Kinds  []Part `json:",omitempty"`
	Phases []Part `json:",omitempty"` // of a cluster's runs

	Nodes *NodesAccount `json:",omitempty"` // of a harness of nodes, which also has Faults and Checks

	// Of a cluster:
	Dearest []DearRun    `json:",omitempty" sum:"-"` // the dearest first
	Calls   []Operation  `json:",omitempty"`         // by method
	Faults  []FaultCount `json:",omitempty"`         // of every kind, also those that are off
	Errors  []ErrorCount `json:",omitempty" sum:"-"` // of calls, and of the operations of workloads
	Checks  []Check      `json:",omitempty"`         // those that the harness has declared
	Timers  []Timer      `json:",omitempty" sum:"-"` // the long ones of the servers, the shortest first

	BuiltIn       []string      `json:",omitempty" sum:"max"` // what fails a run without a declared check, such as "a panic"
	TurnedOff     []string      `json:",omitempty"`           // the checks that are not made, because -known matches their names
	OnlyViews     bool          `json:",omitempty"`           // views have to compare something, as the harness has declared no check
	Machines      []string      `json:",omitempty"`           // the servers
	Simulated     time.Duration `json:",omitempty"`           // in all runs
	LongestOutage time.Duration `json:",omitempty" sum:"max"` // for which a machine or a node has been down, paused or partitioned
	OutageLimit   time.Duration `json:",omitempty" sum:"max"` // the longest that the harness allows
}

// The names of tasks.
const (
	TaskSearch  = "search"
	TaskCompare = "comparing" // runs with their replay, or with a second run
	TaskConfirm = "confirming"
	TaskExamine = "examining causes"
	TaskShrink  = "shrinking"
)

// The names of phases.
const (
	PhaseStart    = "start" // until the first step that does more than wait, or until a snapshot is restored
	PhaseFaults   = "faults and moves"
	PhaseRecovery = "recovery and final checks"
	PhaseViews    = "views"
)

// Remainder names what the other parts of a list leave of its total.
const Remainder = "other"

// A Part is the CPU time of a task, a phase or a kind of run.
type Part struct {
	Name string `sum:"key"`
	CPU  time.Duration
	Runs uint64 `json:",omitempty"` // of a kind
}

// A DearRun is one of the runs that have cost most.
type DearRun struct {
	Cost                     // in the search
	Confirming time.Duration `json:",omitempty"` // the CPU time of its confirmation
	Ended      string        // how, in words
	Name       string        // of its input, as package corpus has it
	File       string        `json:",omitempty"` // its scenario in the campaign directory, once the search has ended
}

// FailedWith and the key say how a DearRun has ended that fails.
const FailedWith = "failed: "

// Total returns the CPU time of the run and its confirmation.
func (r *DearRun) Total() time.Duration { return r.CPU + r.Confirming }

// MaxDearest is how many runs an Account lists.
const MaxDearest = 5

// A FaultCount counts the faults of one kind.
type FaultCount struct {
	Name     string `sum:"key"` // the verb in a scenario
	Allowed  bool   // the harness lets the search choose it, with some settings
	Injected uint64

	// If the harness has moves or workloads:
	Count uint64 // the faults that last for some time
	Quiet uint64 // those during which no call, and no operation of a workload, has succeeded
	Live  uint64 `json:",omitempty"` // the injected faults before which one has succeeded, since the previous fault
}

// A Statement has what a searching target has added to its account since the last one, so the statements
// of all processes add up.
type Statement struct {
	Account *Account `json:",omitempty"`

	// Dear has, by their names, what it takes to write the scenarios of the account's dearest runs.
	Dear map[string]*Outcome `json:",omitempty"`
}

// findOrAdd returns the element of a list that matches. If there is none, it appends fresh.
func findOrAdd[T any](list *[]T, fresh T, matches func(T) bool) *T {
	i := slices.IndexFunc(*list, matches)
	if i < 0 {
		i, *list = len(*list), append(*list, fresh)
	}
	return &(*list)[i]
}

// PartOf returns the part with a name, which it adds to a list if need be. It is valid until the next call.
func PartOf(list *[]Part, name string) *Part {
	return findOrAdd(list, Part{Name: name}, func(p Part) bool { return p.Name == name })
}

// Method is like PartOf for the calls of a method.
func (a *Account) Method(name string) *Operation {
	return findOrAdd(&a.Calls, Operation{Name: name}, func(o Operation) bool { return o.Name == name })
}

// Fault is like PartOf for a kind of fault.
func (a *Account) Fault(name string) *FaultCount {
	return findOrAdd(&a.Faults, FaultCount{Name: name}, func(f FaultCount) bool { return f.Name == name })
}

// Add adds another account. The two share no list afterwards.
func (a *Account) Add(more *Account) {
	counts.Add(a, more)
	for _, run := range more.Dearest {
		a.AddRun(run)
	}
	for _, e := range more.Errors {
		a.AddError(e)
	}
	for _, t := range more.Timers {
		a.AddTimer(t)
	}
	for i := range a.Calls {
		if a.Calls[i].Succeeded > 0 {
			a.Calls[i].Error = ""
		}
	}
	slices.Sort(a.Machines)
}

// IsDear reports whether a run with some CPU time would be among the dearest.
func (a *Account) IsDear(cpu time.Duration) bool {
	return len(a.Dearest) < MaxDearest || cpu > a.Dearest[MaxDearest-1].Total()
}

// AddRun adds a run if it is among the dearest. Of two reports of one input the dearer one stays, with the
// confirmations of both.
func (a *Account) AddRun(run DearRun) {
	others := a.Dearest[:0]
	for _, old := range a.Dearest {
		if old.Name != run.Name {
			others = append(others, old)
			continue
		}
		confirming := old.Confirming + run.Confirming
		if old.CPU >= run.CPU {
			run = old
		}
		run.Confirming = confirming
	}
	a.Dearest = append(others, run)
	slices.SortStableFunc(a.Dearest, func(r, s DearRun) int { return cmp.Compare(s.Total(), r.Total()) })
	a.Dearest = ordered.Head(a.Dearest, MaxDearest)
}
