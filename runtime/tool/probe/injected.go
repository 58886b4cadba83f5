//go:build go1.27

package probe

import (
	"slices"
	_ "unsafe" // for go:linkname

	"github.com/ijongo/ijongo/runtime/internal/common/constants"
)

// MaxCounters is the maximum number of edge counters. Unused ones are never touched
// and cost no memory.
const MaxCounters = 1 << 22

// Injected is what the rewriter knows of the program. Generated code alone uses it.
type Injected struct {
	Module      string       // path of the main module
	Manifest    string       // first 16 hex digits of sha256 over manifest.json
	Counters    int          // edge counters of the program
	Unguiding   int          // so many of them come first, and only count for reports
	Changed     []int        // those in functions that have changed, or at which a search is aimed
	Declares    bool         // whether code of the program uses this package by itself
	Annotations []Annotation // indexed by ID
	Groups      []GroupSpec  // as SampleGroup counts them
	Suspicions  []Suspicion  // the sequences of places
	Guessed     bool         // the groups are guessed states
	Dictionary  []string     // the constants that the code compares with

	Sites    string   // from EncodeSites
	NumSites int      // in that
	Guesses  int      // so many of them are entries that are guessed states
	Harness  []string // the packages of the harness's own code
	Servers  []string // those of the code under test

	// The constants of a cluster's code that its moves may have as arguments, the most promising first.
	Names  []string
	Limits []constants.Limit

	// In a build for ijongo mutants:
	Mutants  int
	MutantID ID // of the annotation MutantState; the next is MutantPlace
}

// injected is empty here. An instrumented copy has a package that defines this
// variable, with a value that is there before any code runs:
//
//	//go:linkname injected github.com/ijongo/ijongo/runtime/tool/probe.injected
//	var injected = Injected{Module: "example.com/raft", Counters: 6400, …}
//
// So this package is the same in all copies, and is compiled once.
//
//go:linkname injected
var injected Injected

func init() {
	constants.Found.Names, constants.Found.Limits = injected.Names, injected.Limits
}

// ServerPackages returns the import paths of the code under test. The caller must not modify them.
func ServerPackages() []string { return injected.Servers }

// ChangedCounters lists the edge counters that belong to [ChangeGoal].
func ChangedCounters() []int { return slices.Clone(injected.Changed) }
