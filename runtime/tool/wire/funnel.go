//go:build go1.27

package wire

import "github.com/ijongo/ijongo/runtime/tool/verdict"

// Funnels say how far some runs have got towards the goals of their search; see package funnel.
type Funnels struct {
	Runs   uint64
	Traits []TraitCount `json:",omitempty"` // of all those runs
	Each   []Funnel
}

// A Funnel has the counts for one suspicion, for a changed block, or for the other annotations of a goal.
type Funnel struct {
	Name     string `sum:"key"`
	Levels   []Level
	Ends     Ends          // of the runs that have reached it
	Between  uint64        `json:",omitempty"` // of a changed block: the runs with a fault before it and a fault after it
	Failures []FailingRuns `json:",omitempty"`
	Nearest  Nearest       `json:",omitzero"`

	Bounds verdict.Bounds `json:",omitzero"`
	Ways   []uint32       `json:",omitempty"` // a set of hashes: the ways on which the passing runs have reached it

	// These show whether a known failure belongs to a suspicion:
	Known  []FailingRuns `json:",omitempty"` // the runs that have ended with one, or have gone past it
	Others uint64        `json:",omitempty"` // the runs that have been judged without passing all stages
}

// A Level counts the runs that have got equally far.
type Level struct {
	Depth int `sum:"key"`
	Runs  uint64

	// These are counted only while a process knows no deeper level, so only those of the deepest are complete.
	Traits  []TraitCount `json:",omitempty"`
	Origins []int        `json:",omitempty"` // a set of small hashes; runs that vary one another have the same
}

// Ends counts runs by how they have ended.
type Ends struct {
	Passed  uint64 `json:",omitempty"` // all their checks
	Excused uint64 `json:",omitempty"` // from some checks, or those could not decide
	Known   uint64 `json:",omitempty"` // they have met a failure that is known or set aside, and may have gone past it
	Dropped uint64 `json:",omitempty"` // they had no room for all attempts at a suspicion that must never be complete
	Late    uint64 `json:",omitempty"` // they have reached it only after a check that would have seen its harm
	Failed  uint64 `json:",omitempty"`
}

// FailingRuns are the runs that have failed with one key.
type FailingRuns struct {
	Key     string `sum:"key"`
	Stages  int    `sum:"max"` // that the furthest of them has passed
	Runs    uint64 // those that have passed all stages
	Without uint64 `json:",omitempty"` // the others

	Shortest RankedRun `json:",omitzero"` // of those that have passed all stages of a suspicion
}

// A RankedRun is the best of some runs.
type RankedRun struct {
	Rank uint64   `json:",string" sum:"rank"`
	Run  *Outcome `sum:"ranked"` // with its input
}

// Nearest is the best example of the runs of a funnel.
type Nearest struct {
	Rank   uint64   `json:",string" sum:"rank"`
	Depth  int      `sum:"ranked"`
	Passes bool     `sum:"ranked"`
	Run    *Outcome `sum:"ranked"` // with its input
}

// Level returns the level of a depth, which it adds if need be. It is valid until the next call.
func (f *Funnel) Level(depth int) *Level {
	return findOrAdd(&f.Levels, Level{Depth: depth}, func(l Level) bool { return l.Depth == depth })
}

// Failure is like Level for the runs that have failed with a key.
func (f *Funnel) Failure(key string) *FailingRuns {
	return findOrAdd(&f.Failures, FailingRuns{Key: key}, func(r FailingRuns) bool { return r.Key == key })
}

// KnownFailure is like Failure for a failure that is not reported.
func (f *Funnel) KnownFailure(key string) *FailingRuns {
	return findOrAdd(&f.Known, FailingRuns{Key: key}, func(r FailingRuns) bool { return r.Key == key })
}

// A TraitCount counts the runs that have a trait.
type TraitCount struct {
	Trait `sum:"key"`
	Runs  uint64
}

// A Trait is something that a run has, and another may lack.
type Trait struct {
	Kind  TraitKind
	Name  string
	Value string `json:",omitempty"` // of a setting
}

// A TraitKind says what a Trait is.
type TraitKind string

// The kinds of trait.
const (
	TraitSetting   TraitKind = "setting"
	TraitOperation TraitKind = "operation" // the run has called it
	TraitFault     TraitKind = "fault"     // the run has injected one with this verb
)
